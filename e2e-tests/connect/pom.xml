<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <!-- The class path of Kafka Connect, for ProgramsIT. It has no parent, because Connect does not run with our versions of Jetty. -->
  <groupId>dev.holdfast</groupId>
  <artifactId>holdfast-connect-test</artifactId>
  <version>1</version>
  <packaging>pom</packaging>

  <properties>
    <!-- The newest whose file sink could be fetched. That sink needs the clients of its own version. -->
    <connect.version>4.3.2</connect.version>
  </properties>

  <dependencies>
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-simple</artifactId><version>2.0.20</version></dependency>
    <dependency><groupId>org.apache.kafka</groupId><artifactId>connect-runtime</artifactId><version>${connect.version}</version></dependency>
    <dependency><groupId>org.apache.kafka</groupId><artifactId>connect-file</artifactId><version>${connect.version}</version></dependency>
  </dependencies>
</project>
