<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <groupId>dev.hookline</groupId>
  <artifactId>hookline</artifactId>
  <version>${revision}</version>
  <packaging>pom</packaging>
  <name>Hookline</name>
  <description>Webhooks of GitHub, GitLab, Gitea, Jira and others, counted exactly once in ClickHouse.</description>

  <licenses>
    <license>
      <name>Apache-2.0</name>
      <url>https://www.apache.org/licenses/LICENSE-2.0.txt</url>
    </license>
  </licenses>

  <modules>
    <module>sink-clickhouse</module>
    <module>sink-clickhouse-sql</module>

    <module>common</module>
    <module>providers</module>
    <module>outbox</module>
    <module>ingest-gateway</module>
    <module>flink-jobs</module>
    <module>clickhouse-schema</module>
    <module>user-tables</module>
    <module>clients</module>
    <module>status</module>
    <module>audit</module>
    <module>maintenance</module>
    <module>reconciler</module>
    <module>panels-and-alerts</module>
    <module>worker</module>
    <module>console</module>
    <module>cli</module>

    <module>standalone/kafka-jars</module>
    <module>standalone/flink-jars</module>
    <module>standalone/servers</module>
    <module>standalone/supervisor</module>
    <module>chaos-tests</module>
    <module>simulator</module>
    <module>dev/test-support</module>
    <module>dev/benchmarks</module>
  </modules>

  <properties>
    <!-- Hookline's version. It is written nowhere else. -->
    <revision>0.8.0</revision>
    <maven.compiler.release>25</maven.compiler.release>
    <!-- The release of the modules that run inside Flink. Flink has no image with Java 25, and its default is 17. -->
    <flink.java.release>17</flink.java.release>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
    <project.build.outputTimestamp>2026-01-01T00:00:00Z</project.build.outputTimestamp>
    <hookline.dist>${maven.multiModuleProjectDirectory}/target/dist</hookline.dist>
    <!-- The tags of the first tier's *Test and *IT classes. dev/run-tests selects the same. -->
    <test.unit.tags>!bulk</test.unit.tags>
    <test.integration.tags>core &amp; !bulk</test.integration.tags>
    <!-- an option such as -Xmx5g, for a run that needs more than dev/test-jvm.options gives -->
    <test.heap></test.heap>
    <!-- The tests start some hundred JVMs. Verifying the same classes again takes a sixth of each start.
         Huge pages save about 4 % of CPU; a system without them ignores the option silently. -->
    <test.every.jvm>-XX:+UnlockDiagnosticVMOptions -XX:-BytecodeVerificationRemote -XX:+IgnoreUnrecognizedVMOptions -XX:+UseTransparentHugePages -Xlog:pagesize=off</test.every.jvm>

    <!-- ADR 0008 says why Flink is held back. -->
    <flink.version>2.2.1</flink.version>
    <flink.connector.kafka.version>5.0.0-2.2</flink.connector.kafka.version>
    <kafka.clients.version>4.4.0</kafka.clients.version>
    <kafka.broker.version>4.4.0</kafka.broker.version>
    <javalin.version>7.3.0</javalin.version>
    <!-- At least the Jetty that Javalin names; newer for security fixes. -->
    <jetty.version>12.1.16</jetty.version>
    <postgresql.version>42.7.15</postgresql.version>
    <hikari.version>7.1.0</hikari.version>
    <httpclient.version>5.7</httpclient.version>
    <httpcore.version>5.5.1</httpcore.version>
    <jedis.version>8.0.2</jedis.version>
    <clickhouse.client.version>0.11.3</clickhouse.client.version>
    <jackson.version>2.23.1</jackson.version>
    <micrometer.version>1.18.1</micrometer.version>
    <picocli.version>4.7.7</picocli.version>
    <commons.csv.version>1.14.1</commons.csv.version>
    <mcp.version>2.2.1</mcp.version>
    <jna.version>5.19.1</jna.version>
    <log4j.version>2.26.1</log4j.version>
    <slf4j.version>2.0.20</slf4j.version>
    <uuid.generator.version>5.3.0</uuid.generator.version>
    <caffeine.version>3.3.1</caffeine.version>
    <!-- only for circuit breakers; it has no dependencies -->
    <failsafe.version>3.3.2</failsafe.version>
    <echarts.version>6.1.0</echarts.version>
    <echarts.sha256>681aff88cc1038c3fa941a3a53d1b177a52250b05335efc607d6105ae13be481</echarts.sha256>
    <lz4.version>1.17.1</lz4.version>
    <snappy.version>1.1.10.13</snappy.version>
    <!-- Only the benchmarks use it. 4.1 brings in OpenLineage, whose Micrometer conflicts with ours. -->
    <flink.connector.jdbc.version>4.0.0-2.0</flink.connector.jdbc.version>

    <junit.version>6.1.3</junit.version>
    <!-- 1.10 prints unrelated messages into the output of the tests. -->
    <jqwik.version>1.9.3</jqwik.version>
    <assertj.version>3.27.7</assertj.version>
    <jgit.version>8.0.0.202612020050-r</jgit.version>
    <awaitility.version>4.4.1</awaitility.version>
    <!-- drives Debian's chromium-driver in the tests of the web page -->
    <selenium.version>4.55.0</selenium.version>
    <testcontainers.version>2.0.5</testcontainers.version>
    <errorprone.version>2.54.0</errorprone.version>
    <!-- Spotless fails with 1.37, and 2.0 would reformat hundreds of files. -->
    <google.java.format.version>1.36.1</google.java.format.version>
  </properties>

  <dependencyManagement>
    <dependencies>
      <dependency><groupId>org.junit</groupId><artifactId>junit-bom</artifactId><version>${junit.version}</version><type>pom</type><scope>import</scope></dependency>
      <dependency><groupId>com.fasterxml.jackson</groupId><artifactId>jackson-bom</artifactId><version>${jackson.version}</version><type>pom</type><scope>import</scope></dependency>
      <dependency><groupId>org.eclipse.jetty</groupId><artifactId>jetty-bom</artifactId><version>${jetty.version}</version><type>pom</type><scope>import</scope></dependency>
      <dependency><groupId>org.eclipse.jetty.ee10</groupId><artifactId>jetty-ee10-bom</artifactId><version>${jetty.version}</version><type>pom</type><scope>import</scope></dependency>

      <dependency><groupId>dev.hookline</groupId><artifactId>sink-clickhouse</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.hookline</groupId><artifactId>common</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.hookline</groupId><artifactId>ingest-gateway</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.hookline</groupId><artifactId>flink-jobs</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.hookline</groupId><artifactId>clickhouse-schema</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.hookline</groupId><artifactId>user-tables</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.hookline</groupId><artifactId>providers</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.hookline</groupId><artifactId>outbox</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.hookline</groupId><artifactId>clients</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.hookline</groupId><artifactId>status</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.hookline</groupId><artifactId>audit</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.hookline</groupId><artifactId>maintenance</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.hookline</groupId><artifactId>reconciler</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.hookline</groupId><artifactId>panels-and-alerts</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.hookline</groupId><artifactId>worker</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.hookline</groupId><artifactId>console</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.hookline</groupId><artifactId>cli</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.hookline</groupId><artifactId>standalone-servers</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.hookline</groupId><artifactId>standalone-supervisor</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.hookline</groupId><artifactId>chaos-tests</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.hookline</groupId><artifactId>simulator</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.hookline</groupId><artifactId>test-support</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.hookline</groupId><artifactId>common</artifactId><version>${project.version}</version><type>test-jar</type></dependency>
      <dependency><groupId>dev.hookline</groupId><artifactId>clickhouse-schema</artifactId><version>${project.version}</version><type>test-jar</type></dependency>
      <dependency><groupId>dev.hookline</groupId><artifactId>user-tables</artifactId><version>${project.version}</version><type>test-jar</type></dependency>
      <dependency><groupId>dev.hookline</groupId><artifactId>providers</artifactId><version>${project.version}</version><type>test-jar</type></dependency>
      <dependency><groupId>dev.hookline</groupId><artifactId>outbox</artifactId><version>${project.version}</version><type>test-jar</type></dependency>
      <dependency><groupId>dev.hookline</groupId><artifactId>audit</artifactId><version>${project.version}</version><type>test-jar</type></dependency>
      <dependency><groupId>dev.hookline</groupId><artifactId>maintenance</artifactId><version>${project.version}</version><type>test-jar</type></dependency>
      <dependency><groupId>dev.hookline</groupId><artifactId>reconciler</artifactId><version>${project.version}</version><type>test-jar</type></dependency>
      <dependency><groupId>dev.hookline</groupId><artifactId>worker</artifactId><version>${project.version}</version><type>test-jar</type></dependency>
      <dependency><groupId>dev.hookline</groupId><artifactId>console</artifactId><version>${project.version}</version><type>test-jar</type></dependency>
      <dependency><groupId>dev.hookline</groupId><artifactId>cli</artifactId><version>${project.version}</version><type>test-jar</type></dependency>
      <dependency><groupId>dev.hookline</groupId><artifactId>standalone-supervisor</artifactId><version>${project.version}</version><type>test-jar</type></dependency>
      <dependency><groupId>dev.hookline</groupId><artifactId>chaos-tests</artifactId><version>${project.version}</version><type>test-jar</type></dependency>

      <dependency><groupId>org.apache.flink</groupId><artifactId>flink-streaming-java</artifactId><version>${flink.version}</version></dependency>
      <dependency><groupId>org.apache.flink</groupId><artifactId>flink-clients</artifactId><version>${flink.version}</version></dependency>
      <dependency><groupId>org.apache.flink</groupId><artifactId>flink-container</artifactId><version>${flink.version}</version></dependency>
      <dependency><groupId>org.apache.flink</groupId><artifactId>flink-runtime-web</artifactId><version>${flink.version}</version></dependency>
      <dependency><groupId>org.apache.flink</groupId><artifactId>flink-statebackend-rocksdb</artifactId><version>${flink.version}</version></dependency>
      <dependency><groupId>org.apache.flink</groupId><artifactId>flink-metrics-prometheus</artifactId><version>${flink.version}</version></dependency>
      <dependency><groupId>org.apache.flink</groupId><artifactId>flink-table-api-java-bridge</artifactId><version>${flink.version}</version></dependency>
      <dependency><groupId>org.apache.flink</groupId><artifactId>flink-table-planner-loader</artifactId><version>${flink.version}</version></dependency>
      <dependency><groupId>org.apache.flink</groupId><artifactId>flink-table-runtime</artifactId><version>${flink.version}</version></dependency>
      <dependency><groupId>org.apache.flink</groupId><artifactId>flink-json</artifactId><version>${flink.version}</version></dependency>
      <dependency><groupId>org.apache.flink</groupId><artifactId>flink-connector-base</artifactId><version>${flink.version}</version></dependency>
      <dependency><groupId>org.apache.flink</groupId><artifactId>flink-connector-kafka</artifactId><version>${flink.connector.kafka.version}</version></dependency>
      <dependency><groupId>org.apache.flink</groupId><artifactId>flink-connector-datagen</artifactId><version>${flink.version}</version></dependency>
      <dependency><groupId>org.apache.flink</groupId><artifactId>flink-connector-jdbc-core</artifactId><version>${flink.connector.jdbc.version}</version></dependency>
      <dependency><groupId>org.apache.flink</groupId><artifactId>flink-test-utils</artifactId><version>${flink.version}</version></dependency>
      <dependency><groupId>org.apache.flink</groupId><artifactId>flink-test-utils-junit</artifactId><version>${flink.version}</version></dependency>
      <dependency>
        <groupId>org.apache.flink</groupId><artifactId>flink-connector-test-utils</artifactId><version>2.2.0</version>
        <!-- flink-test-utils brings what the sink's suite needs, in our version of Flink. -->
        <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
      </dependency>
      <dependency><groupId>org.apache.flink</groupId><artifactId>flink-runtime</artifactId><version>${flink.version}</version><classifier>tests</classifier></dependency>
      <dependency><groupId>org.apache.flink</groupId><artifactId>flink-streaming-java</artifactId><version>${flink.version}</version><classifier>tests</classifier></dependency>

      <dependency><groupId>org.apache.kafka</groupId><artifactId>kafka-clients</artifactId><version>${kafka.clients.version}</version></dependency>
      <dependency><groupId>org.apache.kafka</groupId><artifactId>kafka_2.13</artifactId><version>${kafka.broker.version}</version></dependency>
      <dependency><groupId>io.javalin</groupId><artifactId>javalin</artifactId><version>${javalin.version}</version></dependency>
      <dependency><groupId>redis.clients</groupId><artifactId>jedis</artifactId><version>${jedis.version}</version></dependency>
      <dependency><groupId>org.postgresql</groupId><artifactId>postgresql</artifactId><version>${postgresql.version}</version></dependency>
      <dependency><groupId>com.zaxxer</groupId><artifactId>HikariCP</artifactId><version>${hikari.version}</version></dependency>
      <dependency><groupId>org.apache.httpcomponents.client5</groupId><artifactId>httpclient5</artifactId><version>${httpclient.version}</version></dependency>
      <dependency>
        <groupId>com.clickhouse</groupId><artifactId>client-v2</artifactId><version>${clickhouse.client.version}</version>
        <!-- The sink asks for uncompressed responses, and the job has the zstd of Kafka's client. -->
        <exclusions><exclusion><groupId>com.github.luben</groupId><artifactId>zstd-jni</artifactId></exclusion></exclusions>
      </dependency>
      <dependency>
        <groupId>com.clickhouse</groupId><artifactId>clickhouse-jdbc</artifactId><version>${clickhouse.client.version}</version>
        <exclusions><exclusion><groupId>com.github.luben</groupId><artifactId>zstd-jni</artifactId></exclusion></exclusions>
      </dependency>
      <dependency><groupId>io.micrometer</groupId><artifactId>micrometer-registry-prometheus</artifactId><version>${micrometer.version}</version></dependency>
      <dependency><groupId>org.apache.commons</groupId><artifactId>commons-csv</artifactId><version>${commons.csv.version}</version></dependency>
      <dependency><groupId>info.picocli</groupId><artifactId>picocli</artifactId><version>${picocli.version}</version></dependency>
      <dependency><groupId>io.modelcontextprotocol.sdk</groupId><artifactId>mcp-core</artifactId><version>${mcp.version}</version></dependency>
      <dependency><groupId>io.modelcontextprotocol.sdk</groupId><artifactId>mcp-json-jackson2</artifactId><version>${mcp.version}</version></dependency>
      <dependency><groupId>net.java.dev.jna</groupId><artifactId>jna</artifactId><version>${jna.version}</version></dependency>
      <dependency><groupId>com.fasterxml.uuid</groupId><artifactId>java-uuid-generator</artifactId><version>${uuid.generator.version}</version></dependency>
      <dependency><groupId>com.github.ben-manes.caffeine</groupId><artifactId>caffeine</artifactId><version>${caffeine.version}</version></dependency>
      <dependency><groupId>dev.failsafe</groupId><artifactId>failsafe</artifactId><version>${failsafe.version}</version></dependency>
      <dependency><groupId>at.yawk.lz4</groupId><artifactId>lz4-java</artifactId><version>${lz4.version}</version></dependency>
      <dependency><groupId>org.xerial.snappy</groupId><artifactId>snappy-java</artifactId><version>${snappy.version}</version></dependency>

      <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-api</artifactId><version>${slf4j.version}</version></dependency>
      <dependency><groupId>org.apache.logging.log4j</groupId><artifactId>log4j-api</artifactId><version>${log4j.version}</version></dependency>
      <dependency><groupId>org.apache.logging.log4j</groupId><artifactId>log4j-core</artifactId><version>${log4j.version}</version></dependency>
      <dependency><groupId>org.apache.logging.log4j</groupId><artifactId>log4j-slf4j2-impl</artifactId><version>${log4j.version}</version></dependency>
      <dependency><groupId>org.apache.logging.log4j</groupId><artifactId>log4j-slf4j-impl</artifactId><version>${log4j.version}</version></dependency>

      <dependency><groupId>net.jqwik</groupId><artifactId>jqwik</artifactId><version>${jqwik.version}</version></dependency>
      <!-- checks the rules between our packages, also for cycles, which the enforcer cannot -->
      <dependency><groupId>com.tngtech.archunit</groupId><artifactId>archunit</artifactId><version>1.5.1</version></dependency>
      <!-- write and test conf/schemas. The validator has the version that the MCP SDK brings, because tests share JVMs. -->
      <dependency><groupId>com.github.victools</groupId><artifactId>jsonschema-generator</artifactId><version>5.0.0</version></dependency>
      <dependency><groupId>com.networknt</groupId><artifactId>json-schema-validator</artifactId><version>2.0.8</version></dependency>
      <dependency><groupId>org.assertj</groupId><artifactId>assertj-core</artifactId><version>${assertj.version}</version></dependency>
      <dependency><groupId>org.awaitility</groupId><artifactId>awaitility</artifactId><version>${awaitility.version}</version></dependency>
      <dependency><groupId>org.seleniumhq.selenium</groupId><artifactId>selenium-chrome-driver</artifactId><version>${selenium.version}</version></dependency>
      <!-- Reads clones, and writes git histories in tests, without a git program. -->
      <dependency><groupId>org.eclipse.jgit</groupId><artifactId>org.eclipse.jgit</artifactId><version>${jgit.version}</version></dependency>
      <dependency><groupId>org.testcontainers</groupId><artifactId>testcontainers-clickhouse</artifactId><version>${testcontainers.version}</version></dependency>
      <dependency><groupId>org.testcontainers</groupId><artifactId>testcontainers-kafka</artifactId><version>${testcontainers.version}</version></dependency>

      <!-- Pinned because two parents ask for different versions (enforcer: convergence, upper bounds). -->
      <dependency><groupId>org.jetbrains</groupId><artifactId>annotations</artifactId><version>26.1.0</version></dependency>
      <dependency><groupId>org.apache.httpcomponents.core5</groupId><artifactId>httpcore5</artifactId><version>${httpcore.version}</version></dependency>
      <dependency><groupId>org.apache.httpcomponents.core5</groupId><artifactId>httpcore5-h2</artifactId><version>${httpcore.version}</version></dependency>
      <dependency><groupId>org.ow2.asm</groupId><artifactId>asm</artifactId><version>9.11.1</version></dependency>
      <dependency><groupId>com.google.guava</groupId><artifactId>guava</artifactId><version>33.8.0-jre</version></dependency>
      <dependency><groupId>org.apache.commons</groupId><artifactId>commons-compress</artifactId><version>1.28.0</version></dependency>
      <dependency><groupId>org.apache.commons</groupId><artifactId>commons-lang3</artifactId><version>3.22.0</version></dependency>
      <dependency><groupId>commons-codec</groupId><artifactId>commons-codec</artifactId><version>1.23.0</version></dependency>
      <dependency><groupId>commons-io</groupId><artifactId>commons-io</artifactId><version>2.22.0</version></dependency>
      <dependency><groupId>com.google.errorprone</groupId><artifactId>error_prone_annotations</artifactId><version>2.54.0</version></dependency>
      <dependency><groupId>org.jspecify</groupId><artifactId>jspecify</artifactId><version>1.0.1</version></dependency>
      <dependency><groupId>jakarta.annotation</groupId><artifactId>jakarta.annotation-api</artifactId><version>3.0.0</version></dependency>
    </dependencies>
  </dependencyManagement>

  <dependencies>
    <!-- Not provided: the model and the sink read @Nullable at run time. -->
    <dependency><groupId>org.jspecify</groupId><artifactId>jspecify</artifactId></dependency>
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.assertj</groupId><artifactId>assertj-core</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.awaitility</groupId><artifactId>awaitility</artifactId><scope>test</scope></dependency>
    <dependency><groupId>net.jqwik</groupId><artifactId>jqwik</artifactId><scope>test</scope></dependency>
  </dependencies>

  <build>
    <plugins>
      <!-- An installed pom has the version in place of ${revision}. -->
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>flatten-maven-plugin</artifactId>
        <version>1.10.2</version>
        <configuration>
          <flattenMode>resolveCiFriendliesOnly</flattenMode>
          <updatePomFile>true</updatePomFile>
          <outputDirectory>${project.build.directory}</outputDirectory>
        </configuration>
        <executions><execution><phase>verify</phase><goals><goal>flatten</goal></goals></execution></executions>
      </plugin>
      <!-- A class named *IT may start servers. A class named *Test may not. -->
      <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-failsafe-plugin</artifactId></plugin>
    </plugins>
    <pluginManagement>
      <plugins>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-clean-plugin</artifactId><version>3.5.0</version></plugin>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-resources-plugin</artifactId><version>3.5.0</version></plugin>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-jar-plugin</artifactId><version>3.5.1</version>
          <!-- A build without tests still resolves the test jars, so it gets empty ones. -->
          <configuration><skip>false</skip></configuration>
        </plugin>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-install-plugin</artifactId><version>3.2.0</version></plugin>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-deploy-plugin</artifactId><version>3.2.0</version></plugin>
        <!-- A module that names this plugin gets target/dist/lib/${hookline.lib}, with its own jar and its dependencies. -->
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-dependency-plugin</artifactId>
          <version>3.11.0</version>
          <configuration>
            <outputDirectory>${hookline.dist}/lib/${hookline.lib}</outputDirectory>
          </configuration>
          <executions>
            <execution>
              <id>lib-directory</id>
              <phase>package</phase>
              <goals><goal>copy-dependencies</goal></goals>
              <configuration><includeScope>runtime</includeScope></configuration>
            </execution>
            <execution>
              <id>own-jar</id>
              <phase>package</phase>
              <goals><goal>copy</goal></goals>
              <configuration>
                <artifactItems>
                  <artifactItem><groupId>${project.groupId}</groupId><artifactId>${project.artifactId}</artifactId><version>${project.version}</version></artifactItem>
                </artifactItems>
              </configuration>
            </execution>
          </executions>
        </plugin>
        <!-- `./hookline dist` runs it. -->
        <plugin>
          <groupId>org.cyclonedx</groupId>
          <artifactId>cyclonedx-maven-plugin</artifactId>
          <version>2.9.3</version>
          <configuration>
            <outputFormat>json</outputFormat>
            <outputReactorProjects>false</outputReactorProjects>
            <includeProvidedScope>false</includeProvidedScope>
            <skipAttach>true</skipAttach>
            <skipNotDeployed>false</skipNotDeployed>
          </configuration>
        </plugin>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-antrun-plugin</artifactId><version>3.2.0</version></plugin>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-shade-plugin</artifactId><version>3.6.2</version></plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-compiler-plugin</artifactId>
          <version>3.16.0</version>
          <configuration>
            <parameters>true</parameters>
            <showWarnings>true</showWarnings>
          </configuration>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-surefire-plugin</artifactId>
          <version>3.7.0</version>
          <configuration>
            <groups>${test.unit.tags}</groups>
            <!-- tests start child JVMs on their own class path, so it must be whole in java.class.path -->
            <useManifestOnlyJar>false</useManifestOnlyJar>
            <trimStackTrace>false</trimStackTrace>
            <argLine>"@${maven.multiModuleProjectDirectory}/dev/test-jvm.options" ${test.heap} -Djava.io.tmpdir="${project.build.directory}"</argLine>
            <environmentVariables>
              <HOOKLINE_CLASS_ARCHIVES>${maven.multiModuleProjectDirectory}/target/class-archives</HOOKLINE_CLASS_ARCHIVES>
              <JAVA_TOOL_OPTIONS>${test.every.jvm}</JAVA_TOOL_OPTIONS>
            </environmentVariables>
            <systemPropertyVariables>
              <hookline.dist>${hookline.dist}</hookline.dist>
              <hookline.root>${maven.multiModuleProjectDirectory}</hookline.root>
            </systemPropertyVariables>
          </configuration>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-failsafe-plugin</artifactId>
          <version>3.7.0</version>
          <configuration>
            <useManifestOnlyJar>false</useManifestOnlyJar>
            <trimStackTrace>false</trimStackTrace>
            <groups>${test.integration.tags}</groups>
            <!-- as in unit tests, instead of the module's jar -->
            <classesDirectory>${project.build.outputDirectory}</classesDirectory>
            <argLine>"@${maven.multiModuleProjectDirectory}/dev/test-jvm.options" ${test.heap} -Djava.io.tmpdir="${project.build.directory}"</argLine>
            <environmentVariables>
              <HOOKLINE_CLASS_ARCHIVES>${maven.multiModuleProjectDirectory}/target/class-archives</HOOKLINE_CLASS_ARCHIVES>
              <JAVA_TOOL_OPTIONS>${test.every.jvm}</JAVA_TOOL_OPTIONS>
            </environmentVariables>
            <systemPropertyVariables>
              <hookline.dist>${hookline.dist}</hookline.dist>
              <hookline.root>${maven.multiModuleProjectDirectory}</hookline.root>
            </systemPropertyVariables>
          </configuration>
          <executions>
            <execution>
              <goals>
                <goal>integration-test</goal>
                <goal>verify</goal>
              </goals>
            </execution>
          </executions>
        </plugin>
      </plugins>
    </pluginManagement>
  </build>

  <profiles>
    <!-- The application is built if its folder is there. -->
    <profile>
      <id>delivery-metrics</id>
      <activation><file><exists>${basedir}/delivery-metrics/pom.xml</exists></file></activation>
      <modules><module>delivery-metrics</module></modules>
    </profile>
    <profile>
      <id>long</id>
      <properties>
        <test.unit.tags>bulk</test.unit.tags>
        <test.integration.tags>!core | bulk</test.integration.tags>
      </properties>
    </profile>
    <!-- A class that is named with -Dtest or -Dit.test runs whatever its tier. -->
    <profile>
      <id>named-test</id>
      <activation><property><name>test</name></property></activation>
      <properties><test.unit.tags>any() | none()</test.unit.tags></properties>
    </profile>
    <profile>
      <id>named-integration-test</id>
      <activation><property><name>it.test</name></property></activation>
      <properties><test.integration.tags>any() | none()</test.integration.tags></properties>
    </profile>
    <!-- The checks of a full build. `-Dfast` leaves them out while a class is being written. -->
    <profile>
      <id>checks</id>
      <activation><property><name>!fast</name></property></activation>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-compiler-plugin</artifactId>
            <configuration>
              <fork>false</fork>
              <!-- Loads Error Prone once. As a plugin of javac it is loaded and warmed up twice for each module. -->
              <compilerId>javac-with-errorprone</compilerId>
              <compilerArgs>
                <arg>-Xlint:all</arg>
                <arg>-Werror</arg>
                <arg>-proc:none</arg>
                <arg>-XDcompilePolicy=simple</arg>
                <arg>--should-stop=ifError=FLOW</arg>
                <!-- ArrayRecordComponent: bodies are byte arrays, shared and not copied, and equals is written out -->
                <arg>-Xep:ArrayRecordComponent:OFF</arg>
                <!-- These are matters of style. -->
                <arg>-Xep:BoxingComparator:OFF</arg>
                <arg>-Xep:ExposedPrivateType:OFF</arg>
                <arg>-Xep:InlineFormatString:OFF</arg>
                <arg>-Xep:MixedMutabilityReturnType:OFF</arg>
                <arg>-Xep:NotJavadoc:OFF</arg>
                <arg>-Xep:UnnamedVariable:OFF</arg>
                <arg>-XepExcludedPaths:.*/generated-sources/.*</arg>
              </compilerArgs>
            </configuration>
            <dependencies>
              <!-- It must match the compiler plugin. -->
              <dependency><groupId>org.codehaus.plexus</groupId><artifactId>plexus-compiler-javac-errorprone</artifactId><version>2.16.2</version></dependency>
              <dependency><groupId>com.google.errorprone</groupId><artifactId>error_prone_core</artifactId><version>${errorprone.version}</version></dependency>
            </dependencies>
          </plugin>
          <plugin>
            <groupId>com.diffplug.spotless</groupId>
            <artifactId>spotless-maven-plugin</artifactId>
            <version>3.12.0</version>
            <configuration>
              <java>
                <googleJavaFormat>
                  <version>${google.java.format.version}</version>
                </googleJavaFormat>
              </java>
            </configuration>
            <executions>
              <execution>
                <phase>process-sources</phase>
                <goals><goal>check</goal></goals>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-enforcer-plugin</artifactId>
            <version>3.8.0</version>
            <executions>
              <execution>
                <id>enforce</id>
                <goals><goal>enforce</goal></goals>
                <configuration>
                  <rules>
                    <requireJavaVersion><version>[25,)</version></requireJavaVersion>
                    <requireMavenVersion><version>[3.10,)</version></requireMavenVersion>
                    <dependencyConvergence/>
                    <requireUpperBoundDeps/>
                    <bannedDependencies>
                      <excludes>
                        <exclude>org.mockito</exclude>
                        <exclude>org.easymock</exclude>
                        <exclude>org.powermock</exclude>
                        <exclude>junit:junit:*:*:compile</exclude>
                      </excludes>
                      <message>No mocking library: a fake is written by hand and passes the contract test of the real thing.</message>
                    </bannedDependencies>
                  </rules>
                </configuration>
              </execution>
              <execution>
                <!-- Which libraries a package may use. PackageRulesTest has the rules between our own packages. -->
                <id>banned-imports</id>
                <goals><goal>enforce</goal></goals>
                <phase>process-sources</phase>
                <configuration>
                  <rules>
                    <RestrictImports>
                      <includeTestCode>false</includeTestCode>
                      <reason>These libraries do no I/O.</reason>
                      <basePackages><basePackage>dev.hookline.contract.**</basePackage><basePackage>dev.hookline.model.**</basePackage><basePackage>dev.hookline.facts.**</basePackage><basePackage>dev.hookline.config.**</basePackage><basePackage>dev.hookline.provider.**</basePackage><basePackage>dev.hookline.secrets.**</basePackage></basePackages>
                      <bannedImports><bannedImport>org.apache.kafka.**</bannedImport><bannedImport>org.apache.flink.**</bannedImport><bannedImport>com.clickhouse.**</bannedImport><bannedImport>io.javalin.**</bannedImport><bannedImport>redis.clients.**</bannedImport><bannedImport>org.apache.hc.**</bannedImport><bannedImport>java.sql.**</bannedImport><bannedImport>org.eclipse.jgit.**</bannedImport></bannedImports>
                    </RestrictImports>
                    <RestrictImports>
                      <reason>The facts are a pure function of the objects and the catalog.</reason>
                      <basePackages><basePackage>dev.hookline.facts.**</basePackage><basePackage>dev.hookline.model.**</basePackage></basePackages>
                      <includeTestCode>false</includeTestCode>
                      <bannedImports><bannedImport>java.nio.file.**</bannedImport><bannedImport>java.io.File</bannedImport><bannedImport>java.net.**</bannedImport></bannedImports>
                    </RestrictImports>
                    <RestrictImports>
                      <includeTestCode>false</includeTestCode>
                      <reason>The sink knows nothing of Hookline.</reason>
                      <basePackages><basePackage>dev.hookline.sink.**</basePackage></basePackages>
                      <bannedImports><bannedImport>dev.hookline.**</bannedImport><bannedImport>org.apache.kafka.**</bannedImport></bannedImports>
                      <allowedImports><allowedImport>dev.hookline.sink.**</allowedImport></allowedImports>
                    </RestrictImports>
                    <RestrictImports>
                      <includeTestCode>false</includeTestCode>
                      <reason>The gateway knows neither Flink nor ClickHouse.</reason>
                      <basePackages><basePackage>dev.hookline.gateway.**</basePackage></basePackages>
                      <bannedImports><bannedImport>org.apache.flink.**</bannedImport><bannedImport>com.clickhouse.**</bannedImport><bannedImport>org.apache.hc.**</bannedImport></bannedImports>
                    </RestrictImports>
                    <RestrictImports>
                      <includeTestCode>false</includeTestCode>
                      <reason>The job reads Kafka, and writes through the sink.</reason>
                      <basePackages><basePackage>dev.hookline.jobs.**</basePackage></basePackages>
                      <bannedImports><bannedImport>io.javalin.**</bannedImport><bannedImport>redis.clients.**</bannedImport><bannedImport>org.apache.hc.**</bannedImport></bannedImports>
                    </RestrictImports>
                    <RestrictImports>
                      <includeTestCode>false</includeTestCode>
                      <reason>Use dev.hookline.clients to reach Flink and ClickHouse. Other modules' internals are private.</reason>
                      <basePackages><basePackage>dev.hookline.maintenance.**</basePackage><basePackage>dev.hookline.tables.**</basePackage><basePackage>dev.hookline.status.**</basePackage><basePackage>dev.hookline.panels.**</basePackage><basePackage>dev.hookline.reports.**</basePackage><basePackage>dev.hookline.alerts.**</basePackage><basePackage>dev.hookline.audit.**</basePackage><basePackage>dev.hookline.factstore.**</basePackage><basePackage>dev.hookline.findings.**</basePackage><basePackage>dev.hookline.importer.**</basePackage><basePackage>dev.hookline.reconciler.**</basePackage><basePackage>dev.hookline.worker.**</basePackage><basePackage>dev.hookline.console.**</basePackage><basePackage>dev.hookline.cli.**</basePackage><basePackage>dev.hookline.standalone.supervisor.**</basePackage><basePackage>dev.hookline.simulator.**</basePackage></basePackages>
                      <bannedImports><bannedImport>org.apache.flink.**</bannedImport><bannedImport>com.clickhouse.**</bannedImport><bannedImport>redis.clients.**</bannedImport><bannedImport>dev.hookline.schema.internal.**</bannedImport></bannedImports>
                    </RestrictImports>
                    <RestrictImports>
                      <includeTestCode>false</includeTestCode>
                      <reason>Use dev.hookline.clients.Http: see docs/adr/0008-libraries.md.</reason>
                      <!-- The module of EmbeddedClickHouse cannot depend on common, whose tests use it. -->
                      <exclusions><exclusion>dev.hookline.sink.**</exclusion><exclusion>dev.hookline.testsupport.**</exclusion><exclusion>dev.hookline.bench.**</exclusion><exclusion>dev.hookline.chaos.**</exclusion><exclusion>dev.hookline.standalone.servers.clickhouse.EmbeddedClickHouse</exclusion></exclusions>
                      <bannedImports><bannedImport>java.net.http.**</bannedImport><bannedImport>java.net.HttpURLConnection</bannedImport></bannedImports>
                    </RestrictImports>
                    <RestrictImports>
                      <includeTestCode>false</includeTestCode>
                      <reason>Nothing that ships depends on dev/ or on the chaos suite.</reason>
                      <exclusions><exclusion>dev.hookline.testsupport.**</exclusion><exclusion>dev.hookline.bench.**</exclusion><exclusion>dev.hookline.chaos.**</exclusion></exclusions>
                      <bannedImports><bannedImport>dev.hookline.testsupport.**</bannedImport><bannedImport>dev.hookline.bench.**</bannedImport><bannedImport>dev.hookline.chaos.**</bannedImport></bannedImports>
                    </RestrictImports>
                    <RestrictImports>
                      <reason>These are another library's private copies: they change without notice.</reason>
                      <!-- The chaos suite runs the ZooKeeper in Flink's jars, which saves it a download. -->
                      <exclusions><exclusion>dev.hookline.chaos.stack.ZooKeeperServer</exclusion></exclusions>
                      <bannedImports>
                        <bannedImport>org.testcontainers.shaded.**</bannedImport>
                        <bannedImport>org.apache.flink.shaded.**</bannedImport>
                        <bannedImport>com.clickhouse.client.api.internal.**</bannedImport>
                        <bannedImport>redis.clients.jedis.util.**</bannedImport>
                      </bannedImports>
                    </RestrictImports>
                    <RestrictImports>
                      <reason>JUnit 4 is on the class path only for Flink's harness; tests use JUnit Jupiter.</reason>
                      <bannedImports>
                        <bannedImport>org.junit.Test</bannedImport>
                        <bannedImport>org.junit.Assert</bannedImport>
                        <bannedImport>junit.framework.**</bannedImport>
                      </bannedImports>
                    </RestrictImports>
                    <RestrictImports>
                      <reason>Logging goes through slf4j, so that each process chooses its own back end.</reason>
                      <bannedImports>
                        <bannedImport>java.util.logging.**</bannedImport>
                        <bannedImport>org.apache.log4j.**</bannedImport>
                        <bannedImport>org.apache.logging.log4j.**</bannedImport>
                      </bannedImports>
                    </RestrictImports>
                  </rules>
                </configuration>
              </execution>
            </executions>
            <dependencies>
              <dependency>
                <groupId>de.skuzzle.enforcer</groupId>
                <artifactId>restrict-imports-enforcer-rule</artifactId>
                <version>3.0.2</version>
              </dependency>
            </dependencies>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
