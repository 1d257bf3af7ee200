<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.holdfast</groupId>
    <artifactId>holdfast</artifactId>
    <version>0.5.0</version>
    <relativePath>../pom.xml</relativePath>
  </parent>
  <artifactId>holdfast-e2e-tests</artifactId>
  <name>Holdfast: end-to-end tests</name>
  <description>Real processes of a whole cluster: killed, silenced, frozen, cut off and restarted.</description>

  <dependencies>
    <dependency><groupId>dev.holdfast</groupId><artifactId>holdfast-lab</artifactId></dependency>
    <dependency>
      <!-- A real schema registry to start and to kill. -->
      <groupId>dev.holdfast</groupId><artifactId>holdfast-operations</artifactId><version>${project.version}</version>
      <type>test-jar</type><scope>test</scope>
    </dependency>
    <dependency>
      <!-- Its package is installed by a test. -->
      <groupId>dev.holdfast</groupId><artifactId>holdfast-debian</artifactId><version>${project.version}</version>
      <type>pom</type><scope>test</scope>
    </dependency>
    <dependency>
      <!-- The browser. -->
      <groupId>dev.holdfast</groupId><artifactId>holdfast-view</artifactId><version>${project.version}</version>
      <type>test-jar</type><scope>test</scope>
    </dependency>
    <dependency><groupId>com.deque.html.axe-core</groupId><artifactId>selenium</artifactId><scope>test</scope></dependency>
    <dependency><groupId>com.icegreen</groupId><artifactId>greenmail</artifactId><scope>test</scope></dependency>
    <dependency>
      <!-- A target for backups. -->
      <groupId>dev.holdfast</groupId><artifactId>holdfast-backup</artifactId><version>${project.version}</version>
      <type>test-jar</type><scope>test</scope>
    </dependency>
    <dependency>
      <groupId>dev.holdfast</groupId><artifactId>holdfast-qemu</artifactId><version>${project.version}</version>
      <type>test-jar</type><scope>test</scope>
    </dependency>
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.testcontainers</groupId><artifactId>testcontainers</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.assertj</groupId><artifactId>assertj-core</artifactId><scope>test</scope></dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-failsafe-plugin</artifactId>
        <configuration>
          <!-- The nodes are started with the class path of the test itself. -->
          <useManifestOnlyJar>false</useManifestOnlyJar>
          <!-- It shares two cores with all nodes: no optimising compiler. -->
          <argLine>--enable-native-access=ALL-UNNAMED -Dsun.net.inetaddr.ttl=0 -Xmx256m -XX:TieredStopAtLevel=1 -XX:+UseSerialGC</argLine>
          <environmentVariables>
            <!-- Its own container for tidying up is an image that has to be pulled; without the address it looks for one for minutes. -->
            <TESTCONTAINERS_RYUK_DISABLED>true</TESTCONTAINERS_RYUK_DISABLED>
            <TESTCONTAINERS_HOST_OVERRIDE>127.0.0.1</TESTCONTAINERS_HOST_OVERRIDE>
          </environmentVariables>
          <systemPropertyVariables>
            <!-- SchemaRegistryIT fetches a real registry as RegistryClientIT does, into the same folder. -->
            <maven.home>${maven.home}</maven.home>
            <maven.mode>offline=${settings.offline}</maven.mode>
            <registry.folder>${project.basedir}/../services/lib/operations/target</registry.folder>
          </systemPropertyVariables>
        </configuration>
      </plugin>
      <plugin>
        <!-- Last of the last module, and before Failsafe's verdict: where the time of the tests went. -->
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>exec-maven-plugin</artifactId>
        <executions>
          <execution>
            <id>slowest-tests</id>
            <phase>post-integration-test</phase>
            <goals><goal>exec</goal></goals>
            <configuration>
              <executable>${project.basedir}/../infra/ci/slowest</executable>
              <arguments><argument>${maven.build.timestamp}</argument></arguments>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
