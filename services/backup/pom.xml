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
  <artifactId>holdfast-backup</artifactId>
  <name>Holdfast: backup</name>

  <properties>
    <!-- Two test classes at a time: none has a fixed port or folder. -->
    <forkCount>${test.forks}</forkCount>
  </properties>

  <dependencies>
    <dependency><groupId>dev.holdfast</groupId><artifactId>holdfast-core</artifactId></dependency>
    <dependency><groupId>dev.holdfast</groupId><artifactId>holdfast-cluster</artifactId></dependency>
    <dependency><groupId>dev.holdfast</groupId><artifactId>holdfast-guard</artifactId></dependency>
    <dependency><groupId>dev.holdfast</groupId><artifactId>holdfast-spec</artifactId></dependency>
    <dependency><groupId>dev.holdfast</groupId><artifactId>holdfast-storage</artifactId></dependency>
    <dependency><groupId>dev.holdfast</groupId><artifactId>holdfast-qemu</artifactId></dependency>
    <dependency><groupId>dev.holdfast</groupId><artifactId>holdfast-probe</artifactId></dependency>
    <dependency><groupId>com.fasterxml.jackson.core</groupId><artifactId>jackson-databind</artifactId></dependency>
    <dependency><groupId>org.apache.httpcomponents.client5</groupId><artifactId>httpclient5</artifactId></dependency>
    <dependency><groupId>software.amazon.awssdk</groupId><artifactId>apache5-client</artifactId></dependency>
    <dependency>
      <groupId>software.amazon.awssdk</groupId><artifactId>s3</artifactId>
      <!-- Only the asynchronous client needs it. -->
      <exclusions><exclusion><groupId>software.amazon.awssdk</groupId><artifactId>netty-nio-client</artifactId></exclusion></exclusions>
    </dependency>
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.assertj</groupId><artifactId>assertj-core</artifactId><scope>test</scope></dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <!-- A real append-only server and small backups, for the tests of other modules. -->
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-jar-plugin</artifactId>
        <executions>
          <execution>
            <goals><goal>test-jar</goal></goals>
            <configuration><includes><include>**/TestTarget*.class</include><include>**/TestBackups*.class</include><include>**/TestBucket*.class</include><include>**/TestGuests*.class</include></includes></configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
