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
  <artifactId>holdfast-recovery</artifactId>
  <name>Holdfast: recovery</name>

  <dependencies>
    <dependency><groupId>dev.holdfast</groupId><artifactId>holdfast-cluster</artifactId></dependency>
    <dependency><groupId>dev.holdfast</groupId><artifactId>holdfast-core</artifactId></dependency>
    <dependency><groupId>dev.holdfast</groupId><artifactId>holdfast-messaging</artifactId></dependency>
    <dependency><groupId>dev.holdfast</groupId><artifactId>holdfast-guard</artifactId></dependency>
    <dependency><groupId>dev.holdfast</groupId><artifactId>holdfast-host</artifactId></dependency>
    <dependency><groupId>dev.holdfast</groupId><artifactId>holdfast-spec</artifactId></dependency>
    <dependency><groupId>dev.holdfast</groupId><artifactId>holdfast-storage</artifactId></dependency>
    <dependency><groupId>dev.holdfast</groupId><artifactId>holdfast-qemu</artifactId></dependency>
    <dependency><groupId>dev.holdfast</groupId><artifactId>holdfast-probe</artifactId></dependency>
    <dependency>
      <groupId>dev.holdfast</groupId><artifactId>holdfast-probe</artifactId><version>${project.version}</version>
      <type>test-jar</type><scope>test</scope>
    </dependency>
    <dependency>
      <groupId>dev.holdfast</groupId><artifactId>holdfast-qemu</artifactId><version>${project.version}</version>
      <type>test-jar</type><scope>test</scope>
    </dependency>
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.assertj</groupId><artifactId>assertj-core</artifactId><scope>test</scope></dependency>
  </dependencies>
</project>
