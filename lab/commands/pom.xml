<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.holdfast</groupId>
    <artifactId>holdfast</artifactId>
    <version>0.5.0</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>holdfast-lab</artifactId>
  <name>Holdfast: laboratory commands</name>

  <properties>
    <!-- Two test classes at a time: none has a fixed port or folder. -->
    <forkCount>${test.forks}</forkCount>
    <launcher.libraries>${project.basedir}/../../services/cli/target/lib</launcher.libraries>
  </properties>

  <dependencies>
    <dependency><groupId>dev.holdfast</groupId><artifactId>holdfast-cli</artifactId></dependency>
    <dependency><groupId>dev.holdfast</groupId><artifactId>holdfast-simulator</artifactId></dependency>
    <dependency>
      <!-- A target for backups. -->
      <groupId>dev.holdfast</groupId><artifactId>holdfast-backup</artifactId><version>${project.version}</version>
      <type>test-jar</type><scope>test</scope>
    </dependency>
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter</artifactId><scope>test</scope></dependency>
    <dependency><groupId>com.code-intelligence</groupId><artifactId>jazzer</artifactId></dependency>
    <dependency><groupId>org.assertj</groupId><artifactId>assertj-core</artifactId><scope>test</scope></dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <!-- Beside the product's libraries, where the command line finds these commands. -->
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-jar-plugin</artifactId>
        <configuration><outputDirectory>${launcher.libraries}</outputDirectory></configuration>
      </plugin>
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>exec-maven-plugin</artifactId>
        <executions>
          <execution>
            <id>simulator-for-the-launcher</id>
            <phase>package</phase>
            <goals><goal>exec</goal></goals>
            <configuration>
              <executable>${project.basedir}/../../infra/build/copy-jars</executable>
              <arguments><argument>${launcher.libraries}</argument><argument>${jar.suffix}.jar</argument><classpath/></arguments>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-failsafe-plugin</artifactId></plugin>
    </plugins>
  </build>
</project>
