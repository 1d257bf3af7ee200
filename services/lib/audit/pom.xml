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
  <artifactId>holdfast-audit</artifactId>
  <name>Holdfast: audit</name>

  <properties>
    <!-- Two test classes at a time: none has a fixed port or folder. -->
    <forkCount>${test.forks}</forkCount>
    <test.jvm>-XX:+UseSerialGC</test.jvm>
  </properties>

  <dependencies>
    <dependency><groupId>dev.holdfast</groupId><artifactId>holdfast-core</artifactId></dependency>
    <dependency><groupId>dev.holdfast</groupId><artifactId>holdfast-spec</artifactId></dependency>
    <dependency><groupId>dev.holdfast</groupId><artifactId>holdfast-encoding</artifactId></dependency>
    <dependency><groupId>dev.holdfast</groupId><artifactId>holdfast-simulator</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.assertj</groupId><artifactId>assertj-core</artifactId><scope>test</scope></dependency>
  </dependencies>
</project>
