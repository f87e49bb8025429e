<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.hookline</groupId>
    <artifactId>hookline</artifactId>
    <version>${revision}</version>
  </parent>

  <artifactId>sink-clickhouse</artifactId>
  <name>sink-clickhouse</name>
  <description>A Flink sink that writes rows to any ClickHouse table, exactly once.</description>
  <!-- dev/releases/sink sets release.url and release.owner to those of the repository that publishes. -->
  <url>${release.url}</url>
  <developers>
    <developer><id>${release.owner}</id><name>${release.owner}</name><url>${release.url}</url></developer>
  </developers>
  <scm>
    <url>${release.url}</url>
    <connection>scm:git:${release.url}.git</connection>
    <developerConnection>scm:git:${release.url}.git</developerConnection>
    <tag>v${revision}</tag>
  </scm>

  <properties>
    <maven.compiler.release>${flink.java.release}</maven.compiler.release>
  </properties>

  <dependencies>
    <dependency><groupId>org.apache.flink</groupId><artifactId>flink-streaming-java</artifactId><scope>provided</scope></dependency>
    <dependency><groupId>org.apache.flink</groupId><artifactId>flink-clients</artifactId><scope>provided</scope></dependency>
    <dependency><groupId>com.clickhouse</groupId><artifactId>client-v2</artifactId></dependency>
    <dependency><groupId>com.fasterxml.uuid</groupId><artifactId>java-uuid-generator</artifactId></dependency>
    <dependency><groupId>com.fasterxml.jackson.core</groupId><artifactId>jackson-core</artifactId></dependency>
    <!-- SipHash, for sharding keys; client-v2 needs Guava as well. -->
    <dependency><groupId>com.google.guava</groupId><artifactId>guava</artifactId></dependency>
    <dependency><groupId>at.yawk.lz4</groupId><artifactId>lz4-java</artifactId></dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-api</artifactId></dependency>
    <dependency><groupId>dev.hookline</groupId><artifactId>test-support</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.apache.logging.log4j</groupId><artifactId>log4j-slf4j2-impl</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.testcontainers</groupId><artifactId>testcontainers-clickhouse</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.testcontainers</groupId><artifactId>testcontainers-kafka</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.apache.flink</groupId><artifactId>flink-test-utils</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.apache.flink</groupId><artifactId>flink-connector-test-utils</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.apache.flink</groupId><artifactId>flink-runtime</artifactId><scope>test</scope><classifier>tests</classifier></dependency>
    <dependency><groupId>org.apache.flink</groupId><artifactId>flink-streaming-java</artifactId><scope>test</scope><classifier>tests</classifier></dependency>
  </dependencies>

  <build>
    <plugins>
      <!-- The example is no module. It is compiled with the tests, and SinkDocIT runs its job. -->
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-compiler-plugin</artifactId>
        <executions>
          <execution>
            <id>default-testCompile</id>
            <configuration>
              <compileSourceRoots>
                <root>${project.build.testSourceDirectory}</root>
                <root>${project.basedir}/example/src/main/java</root>
              </compileSourceRoots>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <!-- For dev/releases/sink: `package` writes the library into the Maven repository target/repository. -->
    <profile>
      <id>sink-release</id>
      <build>
        <resources>
          <resource>
            <directory>${maven.multiModuleProjectDirectory}</directory>
            <includes><include>LICENSE</include></includes>
            <targetPath>META-INF</targetPath>
          </resource>
        </resources>
        <plugins>
          <!-- A pom without parent, properties and test dependencies. -->
          <plugin>
            <groupId>org.codehaus.mojo</groupId>
            <artifactId>flatten-maven-plugin</artifactId>
            <configuration><flattenMode>ossrh</flattenMode></configuration>
            <executions><execution><id>library</id><phase>prepare-package</phase><goals><goal>flatten</goal></goals></execution></executions>
          </plugin>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-source-plugin</artifactId>
            <version>3.5.0</version>
            <executions><execution><goals><goal>jar-no-fork</goal></goals></execution></executions>
          </plugin>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-javadoc-plugin</artifactId>
            <version>3.12.0</version>
            <configuration>
              <sourceFileExcludes><exclude>**/internal/**</exclude></sourceFileExcludes>
              <doclint>all,-missing</doclint>
              <failOnWarnings>true</failOnWarnings>
              <quiet>true</quiet>
            </configuration>
            <executions><execution><goals><goal>jar</goal></goals></execution></executions>
          </plugin>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-deploy-plugin</artifactId>
            <executions>
              <execution>
                <id>library</id>
                <phase>package</phase>
                <goals><goal>deploy</goal></goals>
                <configuration><altDeploymentRepository>library::file:${project.build.directory}/repository</altDeploymentRepository></configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
