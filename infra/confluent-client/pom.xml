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
  <artifactId>confluent-client</artifactId>
  <name>Holdfast: Confluent's client</name>
  <description>
    Confluent's Schema Registry client is not on Maven Central, but a jar of Flink holds it under other names. This module
    takes it out and gives it its names back, so that it uses our Kafka, Avro and Jackson, and users' credential providers fit.
  </description>

  <properties>
    <in.client>org.apache.flink.avro.registry.confluent.shaded</in.client>
    <in.avro>org.apache.flink.avro.shaded</in.avro>
  </properties>

  <dependencies>
    <dependency><groupId>org.apache.flink</groupId><artifactId>flink-sql-avro-confluent-registry</artifactId><optional>true</optional></dependency>
    <dependency><groupId>org.apache.kafka</groupId><artifactId>kafka-clients</artifactId></dependency>
    <dependency><groupId>org.apache.avro</groupId><artifactId>avro</artifactId></dependency>
    <dependency><groupId>com.fasterxml.jackson.core</groupId><artifactId>jackson-databind</artifactId></dependency>
  </dependencies>

  <build>
    <!-- The jar is made in the phase "compile": other modules need it in builds that do not package. -->
    <plugins>
      <plugin>
        <artifactId>maven-compiler-plugin</artifactId>
        <executions><execution><id>default-compile</id><phase>none</phase></execution></executions>
      </plugin>
      <plugin>
        <artifactId>maven-jar-plugin</artifactId>
        <configuration><forceCreation>true</forceCreation></configuration>
        <executions><execution><id>default-jar</id><phase>compile</phase></execution></executions>
      </plugin>
      <plugin>
        <artifactId>maven-shade-plugin</artifactId>
        <executions><execution><phase>compile</phase><goals><goal>shade</goal></goals></execution></executions>
        <configuration>
          <createDependencyReducedPom>false</createDependencyReducedPom>
          <artifactSet><includes><include>org.apache.flink:*</include></includes></artifactSet>
          <filters>
            <filter>
              <artifact>org.apache.flink:*</artifact>
              <!-- The client, and the packages of Guava that it uses. minimizeJar would save little, and takes long. -->
              <includes>
                <include>**/io/confluent/kafka/schemaregistry/**</include>
                <include>com/google/common/base/**</include>
                <include>com/google/common/cache/**</include>
                <include>com/google/common/collect/**</include>
                <include>com/google/common/io/**</include>
                <include>com/google/common/math/**</include>
                <include>com/google/common/primitives/**</include>
                <include>com/google/common/util/concurrent/**</include>
                <include>META-INF/LICENSE</include>
                <include>META-INF/NOTICE</include>
              </includes>
              <excludes>
                <!-- Built on internals of Kafka 3. -->
                <exclude>**/bearerauth/oauth/**</exclude>
              </excludes>
            </filter>
          </filters>
          <relocations>
            <relocation><pattern>${in.client}.io.</pattern><shadedPattern>io.</shadedPattern></relocation>
            <relocation><pattern>${in.client}.org.</pattern><shadedPattern>org.</shadedPattern></relocation>
            <relocation><pattern>${in.avro}.com.</pattern><shadedPattern>com.</shadedPattern></relocation>
            <relocation><pattern>${in.avro}.org.</pattern><shadedPattern>org.</shadedPattern></relocation>
            <!-- A part of Guava must not hide the whole one that a credential provider may bring. -->
            <relocation><pattern>com.google.common.</pattern><shadedPattern>io.confluent.shaded.guava.</shadedPattern></relocation>
          </relocations>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
