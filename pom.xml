<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <groupId>dev.holdfast</groupId>
  <artifactId>holdfast</artifactId>
  <version>0.5.0</version>
  <packaging>pom</packaging>
  <name>Holdfast</name>
  <description>An event-sourced high-availability cluster manager on Apache Kafka.</description>

  <modules>
    <module>schemas</module>
    <module>services/core</module>
    <module>services/lib/encoding</module>
    <module>services/lib/spec</module>
    <module>services/lib/audit</module>
    <module>services/lib/messaging</module>
    <module>lab/simulator</module>
    <module>services/lib/host</module>
    <module>services/lib/storage</module>
    <module>services/lib/qemu</module>
    <module>services/lib/probe</module>
    <module>services/guard</module>
    <module>services/lib/cluster</module>
    <module>services/lib/view</module>
    <module>services/heartbeat</module>
    <module>services/quorum</module>
    <module>services/replication</module>
    <module>services/recovery</module>
    <module>services/lib/broker</module>
    <module>services/fencing</module>
    <module>services/alerts</module>
    <module>services/backup</module>
    <module>infra/confluent-client</module>
    <module>services/lib/operations</module>
    <module>services/gateway</module>
    <module>services/node</module>
    <module>services/lib/setup</module>
    <module>services/console</module>
    <module>services/cli</module>
    <module>lab/commands</module>
    <module>lab/suite</module>
    <module>infra/debian</module>
    <module>e2e-tests</module>
  </modules>

  <properties>
    <maven.compiler.release>25</maven.compiler.release>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
    <project.reporting.outputEncoding>UTF-8</project.reporting.outputEncoding>

    <!-- Ends the names of our jars in every release: running supervisors and stored guests have them in their class paths. -->
    <jar.suffix>-0.1.0-SNAPSHOT</jar.suffix>

    <kafka.version>4.4.0</kafka.version>
    <avro.version>1.12.2</avro.version>
    <!-- The newest of which every module could be fetched. -->
    <micronaut.version>5.2.30</micronaut.version>
    <micronaut-serde.version>3.2.7</micronaut-serde.version>
    <reactor.version>3.9.1</reactor.version>
    <micrometer.version>1.18.1</micrometer.version>
    <jackson.version>2.23.1</jackson.version>
    <!-- Micronaut uses the parser of Jackson 3. Kafka and Avro use Jackson 2, and so do we. -->
    <jackson3.version>3.3.1</jackson3.version>
    <netty.version>4.2.22.Final</netty.version>
    <slf4j.version>2.0.20</slf4j.version>
    <logback.version>1.6.10</logback.version>
    <caffeine.version>3.3.1</caffeine.version>
    <log4j.version>2.26.1</log4j.version>
    <picocli.version>4.7.7</picocli.version>
    <zxing.version>3.6.0</zxing.version>
    <hsqldb.version>2.7.4</hsqldb.version>
    <postgresql.version>42.7.15</postgresql.version>
    <mariadb.version>4.0.0</mariadb.version>
    <snakeyaml.version>3.2</snakeyaml.version>
    <bouncycastle.version>1.87</bouncycastle.version>
    <flink-registry.version>2.3.0</flink-registry.version>
    <jte.version>3.2.5</jte.version>
    <!-- The newest WebJar. Version 4 is published by npm only, and the history pages must work in a build without npm. -->
    <htmx.version>2.0.11</htmx.version>
    <novnc.version>1.7.0</novnc.version>
    <xterm.version>6.0.0</xterm.version>
    <angus-mail.version>2.0.5</angus-mail.version>
    <aws-sdk.version>2.61.10</aws-sdk.version>
    <httpclient.version>5.7</httpclient.version>
    <httpcore.version>5.5.1</httpcore.version>
    <!-- The version that CycloneDX is built for. Version 3 has another API. -->
    <json-schema-validator.version>2.0.8</json-schema-validator.version>
    <greenmail.version>2.1.19</greenmail.version>
    <cyclonedx.version>13.5.0</cyclonedx.version>
    <axe.version>4.14.1</axe.version>
    <junit.version>6.1.3</junit.version>
    <testcontainers.version>2.0.5</testcontainers.version>
    <jazzer.version>0.30.0</jazzer.version>
    <assertj.version>3.27.7</assertj.version>
    <jspecify.version>1.0.1</jspecify.version>
    <error-prone.version>2.54.0</error-prone.version>
    <nullaway.version>0.14.4</nullaway.version>

    <!--
      Surefire and Failsafe of every module leave out what is tagged so: @Tag("long"), which profile "all" runs too,
      @Tag("release"), which is never part of the gate, and @Tag("bench"), which measures.
    -->
    <excludedGroups>long,release,bench</excludedGroups>
    <!-- Tests live too briefly for the optimising compiler. A module whose tests compute for long empties this. -->
    <test.jvm>-XX:TieredStopAtLevel=1 -XX:+UseSerialGC</test.jvm>
    <!-- The forkCount of modules whose test classes can run side by side. -->
    <test.forks>2</test.forks>
    <!-- infra/ci/slowest looks only at the reports of this build. -->
    <maven.build.timestamp.format>yyyy-MM-dd'T'HH:mm:ss'Z'</maven.build.timestamp.format>
  </properties>

  <dependencyManagement>
    <dependencies>
      <!-- Before Micronaut's: the first that names a version counts. -->
      <dependency><groupId>io.micrometer</groupId><artifactId>micrometer-bom</artifactId><version>${micrometer.version}</version><type>pom</type><scope>import</scope></dependency>
      <dependency><groupId>com.fasterxml.jackson</groupId><artifactId>jackson-bom</artifactId><version>${jackson.version}</version><type>pom</type><scope>import</scope></dependency>
      <dependency><groupId>software.amazon.awssdk</groupId><artifactId>bom</artifactId><version>${aws-sdk.version}</version><type>pom</type><scope>import</scope></dependency>
      <dependency><groupId>io.netty</groupId><artifactId>netty-bom</artifactId><version>${netty.version}</version><type>pom</type><scope>import</scope></dependency>
      <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-bom</artifactId><version>${slf4j.version}</version><type>pom</type><scope>import</scope></dependency>
      <dependency><groupId>org.apache.logging.log4j</groupId><artifactId>log4j-bom</artifactId><version>${log4j.version}</version><type>pom</type><scope>import</scope></dependency>
      <dependency><groupId>tools.jackson</groupId><artifactId>jackson-bom</artifactId><version>${jackson3.version}</version><type>pom</type><scope>import</scope></dependency>
      <dependency><groupId>org.junit</groupId><artifactId>junit-bom</artifactId><version>${junit.version}</version><type>pom</type><scope>import</scope></dependency>
      <dependency><groupId>io.micronaut</groupId><artifactId>micronaut-core-bom</artifactId><version>${micronaut.version}</version><type>pom</type><scope>import</scope></dependency>

      <dependency><groupId>dev.holdfast</groupId><artifactId>holdfast-schemas</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.holdfast</groupId><artifactId>holdfast-core</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.holdfast</groupId><artifactId>holdfast-encoding</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.holdfast</groupId><artifactId>holdfast-audit</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.holdfast</groupId><artifactId>holdfast-messaging</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.holdfast</groupId><artifactId>holdfast-guard</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.holdfast</groupId><artifactId>holdfast-host</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.holdfast</groupId><artifactId>holdfast-spec</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.holdfast</groupId><artifactId>holdfast-storage</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.holdfast</groupId><artifactId>holdfast-qemu</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.holdfast</groupId><artifactId>holdfast-probe</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.holdfast</groupId><artifactId>holdfast-broker</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.holdfast</groupId><artifactId>holdfast-fencing</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.holdfast</groupId><artifactId>holdfast-alerts</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.holdfast</groupId><artifactId>holdfast-gateway</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.holdfast</groupId><artifactId>holdfast-operations</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.holdfast</groupId><artifactId>holdfast-setup</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.holdfast</groupId><artifactId>holdfast-heartbeat</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.holdfast</groupId><artifactId>holdfast-quorum</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.holdfast</groupId><artifactId>holdfast-replication</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.holdfast</groupId><artifactId>holdfast-recovery</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.holdfast</groupId><artifactId>holdfast-backup</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.holdfast</groupId><artifactId>holdfast-node</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.holdfast</groupId><artifactId>holdfast-simulator</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.holdfast</groupId><artifactId>holdfast-cluster</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.holdfast</groupId><artifactId>holdfast-view</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.holdfast</groupId><artifactId>holdfast-console</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.holdfast</groupId><artifactId>holdfast-cli</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.holdfast</groupId><artifactId>holdfast-lab</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.holdfast</groupId><artifactId>confluent-client</artifactId><version>${project.version}</version></dependency>

      <dependency><groupId>org.apache.kafka</groupId><artifactId>kafka-clients</artifactId><version>${kafka.version}</version></dependency>
      <dependency>
        <groupId>org.apache.kafka</groupId><artifactId>kafka-streams</artifactId><version>${kafka.version}</version>
        <!-- 73 MB for stores on disk. Ours is in memory. -->
        <exclusions><exclusion><groupId>org.rocksdb</groupId><artifactId>rocksdbjni</artifactId></exclusion></exclusions>
      </dependency>
      <dependency><groupId>org.apache.kafka</groupId><artifactId>kafka-streams-test-utils</artifactId><version>${kafka.version}</version></dependency>
      <dependency><groupId>org.apache.kafka</groupId><artifactId>kafka_2.13</artifactId><version>${kafka.version}</version></dependency>
      <dependency><groupId>org.apache.kafka</groupId><artifactId>kafka-group-coordinator</artifactId><version>${kafka.version}</version></dependency>
      <dependency><groupId>org.apache.kafka</groupId><artifactId>kafka-metadata</artifactId><version>${kafka.version}</version></dependency>
      <dependency><groupId>org.apache.kafka</groupId><artifactId>kafka-raft</artifactId><version>${kafka.version}</version></dependency>
      <dependency><groupId>org.apache.kafka</groupId><artifactId>kafka-server</artifactId><version>${kafka.version}</version></dependency>
      <dependency><groupId>org.apache.kafka</groupId><artifactId>kafka-server-common</artifactId><version>${kafka.version}</version></dependency>
      <dependency><groupId>org.apache.kafka</groupId><artifactId>kafka-storage</artifactId><version>${kafka.version}</version></dependency>
      <dependency><groupId>org.apache.kafka</groupId><artifactId>kafka-transaction-coordinator</artifactId><version>${kafka.version}</version></dependency>
      <dependency><groupId>com.github.ben-manes.caffeine</groupId><artifactId>caffeine</artifactId><version>${caffeine.version}</version></dependency>
      <dependency><groupId>com.yammer.metrics</groupId><artifactId>metrics-core</artifactId><version>2.2.0</version></dependency>
      <dependency><groupId>io.micronaut.serde</groupId><artifactId>micronaut-serde-jackson</artifactId><version>${micronaut-serde.version}</version></dependency>
      <dependency><groupId>io.projectreactor</groupId><artifactId>reactor-core</artifactId><version>${reactor.version}</version></dependency>
      <dependency><groupId>org.apache.avro</groupId><artifactId>avro</artifactId><version>${avro.version}</version></dependency>
      <dependency><groupId>ch.qos.logback</groupId><artifactId>logback-classic</artifactId><version>${logback.version}</version></dependency>
      <dependency><groupId>ch.qos.logback</groupId><artifactId>logback-core</artifactId><version>${logback.version}</version></dependency>
      <dependency><groupId>info.picocli</groupId><artifactId>picocli</artifactId><version>${picocli.version}</version></dependency>
      <dependency><groupId>com.google.zxing</groupId><artifactId>core</artifactId><version>${zxing.version}</version></dependency>
      <dependency><groupId>org.hsqldb</groupId><artifactId>hsqldb</artifactId><version>${hsqldb.version}</version></dependency>
      <dependency>
        <groupId>org.postgresql</groupId><artifactId>postgresql</artifactId><version>${postgresql.version}</version>
        <!-- Annotations for a checker: nothing reads them at run time. -->
        <exclusions><exclusion><groupId>org.checkerframework</groupId><artifactId>checker-qual</artifactId></exclusion></exclusions>
      </dependency>
      <dependency><groupId>org.mariadb.jdbc</groupId><artifactId>mariadb-java-client</artifactId><version>${mariadb.version}</version></dependency>
      <dependency><groupId>org.snakeyaml</groupId><artifactId>snakeyaml-engine</artifactId><version>${snakeyaml.version}</version></dependency>
      <dependency><groupId>org.bouncycastle</groupId><artifactId>bcpkix-jdk18on</artifactId><version>${bouncycastle.version}</version></dependency>
      <dependency><groupId>org.bouncycastle</groupId><artifactId>bcprov-jdk18on</artifactId><version>${bouncycastle.version}</version></dependency>
      <dependency><groupId>org.apache.flink</groupId><artifactId>flink-sql-avro-confluent-registry</artifactId><version>${flink-registry.version}</version></dependency>
      <dependency><groupId>gg.jte</groupId><artifactId>jte-runtime</artifactId><version>${jte.version}</version></dependency>
      <dependency><groupId>org.webjars.npm</groupId><artifactId>htmx.org</artifactId><version>${htmx.version}</version></dependency>
      <dependency><groupId>org.cyclonedx</groupId><artifactId>cyclonedx-core-java</artifactId><version>${cyclonedx.version}</version></dependency>
      <dependency><groupId>org.apache.httpcomponents.client5</groupId><artifactId>httpclient5</artifactId><version>${httpclient.version}</version></dependency>
      <dependency><groupId>org.apache.httpcomponents.core5</groupId><artifactId>httpcore5</artifactId><version>${httpcore.version}</version></dependency>
      <dependency><groupId>org.apache.httpcomponents.core5</groupId><artifactId>httpcore5-h2</artifactId><version>${httpcore.version}</version></dependency>
      <dependency><groupId>org.eclipse.angus</groupId><artifactId>angus-mail</artifactId><version>${angus-mail.version}</version></dependency>
      <dependency>
        <groupId>com.networknt</groupId><artifactId>json-schema-validator</artifactId><version>${json-schema-validator.version}</version>
      </dependency>
      <dependency>
        <groupId>com.icegreen</groupId><artifactId>greenmail</artifactId><version>${greenmail.version}</version><scope>test</scope>
        <exclusions>
          <!-- A second copy of Angus Mail, and JUnit 4. -->
          <exclusion><groupId>org.eclipse.angus</groupId><artifactId>jakarta.mail</artifactId></exclusion>
          <exclusion><groupId>junit</groupId><artifactId>junit</artifactId></exclusion>
        </exclusions>
      </dependency>
      <dependency>
        <!-- Only for axe.min.js, which the tests run in Chromium. -->
        <groupId>com.deque.html.axe-core</groupId><artifactId>selenium</artifactId><version>${axe.version}</version><scope>test</scope>
        <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
      </dependency>
      <dependency><groupId>org.jspecify</groupId><artifactId>jspecify</artifactId><version>${jspecify.version}</version></dependency>
      <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter</artifactId><version>${junit.version}</version><scope>test</scope></dependency>
      <dependency><groupId>org.junit.platform</groupId><artifactId>junit-platform-launcher</artifactId><version>${junit.version}</version></dependency>
      <dependency><groupId>com.code-intelligence</groupId><artifactId>jazzer</artifactId><version>${jazzer.version}</version><scope>test</scope></dependency>
      <dependency><groupId>org.assertj</groupId><artifactId>assertj-core</artifactId><version>${assertj.version}</version><scope>test</scope></dependency>
      <dependency><groupId>org.testcontainers</groupId><artifactId>testcontainers</artifactId><version>${testcontainers.version}</version><scope>test</scope></dependency>
    </dependencies>
  </dependencyManagement>

  <dependencies>
    <!-- Only annotations, so core and the guard still run without a library. -->
    <dependency><groupId>org.jspecify</groupId><artifactId>jspecify</artifactId><scope>provided</scope></dependency>
  </dependencies>

  <profiles>
    <profile>
      <!-- infra/ci/lint-nulls takes these as plugins of its own javac. No build uses them. -->
      <id>null-checker</id>
      <dependencies>
        <dependency><groupId>com.google.errorprone</groupId><artifactId>error_prone_core</artifactId><version>${error-prone.version}</version></dependency>
        <dependency><groupId>com.uber.nullaway</groupId><artifactId>nullaway</artifactId><version>${nullaway.version}</version></dependency>
      </dependencies>
    </profile>
    <profile>
      <!-- With -Dgroups=long only what a plain build leaves out. -->
      <id>all</id>
      <properties><excludedGroups>release,bench</excludedGroups></properties>
    </profile>
    <profile>
      <id>release</id>
      <properties>
        <groups>release</groups><excludedGroups>bench</excludedGroups><test.forks>1</test.forks>
        <trixie.path>/usr/local/lib/holdfast-trixie/wrappers:${env.PATH}</trixie.path>
      </properties>
      <build>
        <!-- The long tests of machines and backups, with the QEMU and restic of Debian 13. -->
        <plugins>
          <plugin>
            <groupId>org.codehaus.mojo</groupId>
            <artifactId>exec-maven-plugin</artifactId>
            <executions>
              <execution>
                <id>trixie</id>
                <inherited>false</inherited>
                <phase>initialize</phase>
                <goals><goal>exec</goal></goals>
                <configuration><executable>infra/ci/trixie</executable><commandlineArgs>restic version</commandlineArgs></configuration>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <artifactId>maven-surefire-plugin</artifactId>
            <executions>
              <execution>
                <id>trixie</id>
                <goals><goal>test</goal></goals>
                <configuration>
                  <groups>long</groups>
                  <includes><include>*Machine*Test, dev/holdfast/backup/**/*Test</include></includes>
                  <reportNameSuffix>trixie</reportNameSuffix>
                  <environmentVariables><PATH>${trixie.path}</PATH></environmentVariables>
                </configuration>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <artifactId>maven-failsafe-plugin</artifactId>
            <executions>
              <execution>
                <id>trixie</id>
                <goals><goal>integration-test</goal><goal>verify</goal></goals>
                <configuration>
                  <groups>long</groups>
                  <includes><include>MirrorIT, VirtualMachineIT, ImportedMachineIT</include></includes>
                  <reportNameSuffix>trixie</reportNameSuffix>
                  <environmentVariables><PATH>${trixie.path}</PATH></environmentVariables>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <id>bench</id>
      <properties><groups>bench</groups><excludedGroups/><test.forks>1</test.forks></properties>
    </profile>
    <profile>
      <!-- Whoever names a test wants it to run, whatever its tag. -->
      <id>named-test</id>
      <activation><property><name>test</name></property></activation>
      <properties><excludedGroups/></properties>
    </profile>
    <profile>
      <id>named-integration-test</id>
      <activation><property><name>it.test</name></property></activation>
      <properties><excludedGroups/><test.forks>1</test.forks></properties>
    </profile>
  </profiles>

  <build>
    <finalName>${project.artifactId}${jar.suffix}</finalName>
    <pluginManagement>
      <plugins>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-clean-plugin</artifactId><version>3.5.0</version></plugin>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-install-plugin</artifactId><version>3.2.0</version></plugin>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-resources-plugin</artifactId><version>3.5.0</version></plugin>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-jar-plugin</artifactId><version>3.5.1</version></plugin>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-dependency-plugin</artifactId><version>3.11.0</version></plugin>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-shade-plugin</artifactId><version>3.6.2</version></plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-compiler-plugin</artifactId>
          <version>3.16.0</version>
          <configuration>
            <compilerArgs>
              <arg>-parameters</arg>
              <arg>-Xlint:all,-processing,-serial,-classfile,-requires-automatic,-path</arg>
              <arg>-Werror</arg>
            </compilerArgs>
          </configuration>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-surefire-plugin</artifactId>
          <version>3.7.0</version>
          <configuration>
            <argLine>--enable-native-access=ALL-UNNAMED -Dsun.net.inetaddr.ttl=0 ${test.jvm}</argLine>
          </configuration>
        </plugin>
        <plugin><groupId>gg.jte</groupId><artifactId>jte-maven-plugin</artifactId><version>${jte.version}</version></plugin>
        <plugin><groupId>org.codehaus.mojo</groupId><artifactId>exec-maven-plugin</artifactId><version>3.8.1</version></plugin>
        <plugin>
          <!-- This and the next are run by infra/ci/lint-style, which names the files. -->
          <groupId>com.diffplug.spotless</groupId>
          <artifactId>spotless-maven-plugin</artifactId>
          <version>3.12.0</version>
          <configuration>
            <upToDateChecking><enabled>false</enabled></upToDateChecking>
            <java>
              <includes>${lint.files}</includes>
              <palantirJavaFormat><version>2.103.0</version></palantirJavaFormat>
            </java>
          </configuration>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-checkstyle-plugin</artifactId>
          <version>3.6.0</version>
          <dependencies>
            <dependency><groupId>com.puppycrawl.tools</groupId><artifactId>checkstyle</artifactId><version>14.6.0</version></dependency>
          </dependencies>
          <configuration>
            <configLocation>infra/lint/checkstyle.xml</configLocation>
            <sourceDirectories><sourceDirectory>${project.basedir}</sourceDirectory></sourceDirectories>
            <includes>${lint.files}</includes>
            <includeResources>false</includeResources>
            <includeTestResources>false</includeTestResources>
          </configuration>
        </plugin>
        <plugin>
          <groupId>org.vafer</groupId>
          <artifactId>jdeb</artifactId>
          <version>1.15</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-failsafe-plugin</artifactId>
          <version>3.7.0</version>
          <configuration>
            <argLine>--enable-native-access=ALL-UNNAMED -Dsun.net.inetaddr.ttl=0 ${test.jvm}</argLine>
          </configuration>
          <executions>
            <execution><goals><goal>integration-test</goal><goal>verify</goal></goals></execution>
          </executions>
        </plugin>
      </plugins>
    </pluginManagement>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-enforcer-plugin</artifactId>
        <version>3.8.0</version>
        <inherited>false</inherited>
        <executions>
          <execution>
            <goals><goal>enforce</goal></goals>
            <configuration>
              <rules>
                <requireJavaVersion>
                  <version>[${maven.compiler.release},)</version>
                  <message>Maven must run on a JDK ${maven.compiler.release} or newer: set JAVA_HOME to one.</message>
                </requireJavaVersion>
                <requireMavenVersion><version>[3.10,)</version></requireMavenVersion>
              </rules>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <!-- For infra/ci/junit, which runs long tests on this build without Maven. -->
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <id>test-class-path</id>
            <phase>verify</phase>
            <goals><goal>build-classpath</goal></goals>
            <configuration><outputFile>${project.build.directory}/test.classpath</outputFile></configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
