<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.holdfast</groupId>
    <artifactId>holdfast</artifactId>
    <version>0.5.0</version>
    <relativePath>../../../pom.xml</relativePath>
  </parent>
  <artifactId>holdfast-operations</artifactId>
  <name>Holdfast: operations</name>

  <dependencies>
    <dependency><groupId>dev.holdfast</groupId><artifactId>holdfast-view</artifactId></dependency>
    <dependency><groupId>dev.holdfast</groupId><artifactId>holdfast-spec</artifactId></dependency>
    <dependency><groupId>dev.holdfast</groupId><artifactId>holdfast-storage</artifactId></dependency>
    <dependency><groupId>dev.holdfast</groupId><artifactId>holdfast-qemu</artifactId></dependency>
    <dependency><groupId>dev.holdfast</groupId><artifactId>holdfast-backup</artifactId></dependency>
    <dependency><groupId>dev.holdfast</groupId><artifactId>holdfast-fencing</artifactId></dependency>
    <dependency><groupId>dev.holdfast</groupId><artifactId>holdfast-alerts</artifactId></dependency>
    <dependency><groupId>dev.holdfast</groupId><artifactId>confluent-client</artifactId></dependency>
    <dependency><groupId>dev.holdfast</groupId><artifactId>holdfast-simulator</artifactId><scope>test</scope></dependency>
    <dependency>
      <groupId>dev.holdfast</groupId><artifactId>holdfast-view</artifactId><version>${project.version}</version>
      <type>test-jar</type><scope>test</scope>
    </dependency>
    <dependency>
      <groupId>dev.holdfast</groupId><artifactId>holdfast-backup</artifactId><version>${project.version}</version>
      <type>test-jar</type><scope>test</scope>
    </dependency>
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.assertj</groupId><artifactId>assertj-core</artifactId><scope>test</scope></dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <!-- A small cluster and a real registry, for the tests of other modules. -->
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-jar-plugin</artifactId>
        <executions><execution><goals><goal>test-jar</goal></goals></execution></executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-failsafe-plugin</artifactId>
        <configuration>
          <systemPropertyVariables>
            <!-- RegistryClientIT fetches a real registry, 158 MB, with the Maven that runs it. -->
            <maven.home>${maven.home}</maven.home>
            <!-- With other text around it, because failsafe takes no Boolean. -->
            <maven.mode>offline=${settings.offline}</maven.mode>
            <registry.folder>${project.build.directory}</registry.folder>
          </systemPropertyVariables>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
