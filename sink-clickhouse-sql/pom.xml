<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.hookline</groupId>
    <artifactId>hookline</artifactId>
    <version>${revision}</version>
  </parent>

  <artifactId>sink-clickhouse-sql</artifactId>
  <name>sink-clickhouse-sql</name>
  <description>The ClickHouse sink as a connector for Flink SQL.</description>

  <properties>
    <maven.compiler.release>${flink.java.release}</maven.compiler.release>
    <shaded>dev.hookline.shaded</shaded>
  </properties>

  <dependencies>
    <dependency><groupId>dev.hookline</groupId><artifactId>sink-clickhouse</artifactId></dependency>
    <dependency><groupId>org.apache.flink</groupId><artifactId>flink-table-api-java-bridge</artifactId><scope>provided</scope></dependency>
    <dependency><groupId>dev.hookline</groupId><artifactId>test-support</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.apache.logging.log4j</groupId><artifactId>log4j-slf4j2-impl</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.apache.flink</groupId><artifactId>flink-test-utils</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.apache.flink</groupId><artifactId>flink-table-planner-loader</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.apache.flink</groupId><artifactId>flink-table-runtime</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.apache.flink</groupId><artifactId>flink-connector-base</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.apache.flink</groupId><artifactId>flink-connector-kafka</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.apache.flink</groupId><artifactId>flink-json</artifactId><scope>test</scope></dependency>
  </dependencies>

  <build>
    <plugins>
      <!-- The jar for Flink's lib directory. Relocation lets a job bring its own versions of the libraries and of the sink. -->
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-shade-plugin</artifactId>
        <executions>
          <execution>
            <phase>package</phase>
            <goals><goal>shade</goal></goals>
            <configuration>
              <outputFile>${project.build.directory}/shaded/sink-clickhouse-sql.jar</outputFile>
              <createDependencyReducedPom>false</createDependencyReducedPom>
              <artifactSet>
                <excludes>
                  <!-- Flink brings these two, and lz4's native code does not survive a relocation. -->
                  <exclude>org.slf4j:*</exclude>
                  <exclude>at.yawk.lz4:*</exclude>
                  <!-- annotations, of no use at run time -->
                  <exclude>com.google.errorprone:*</exclude>
                  <exclude>com.google.j2objc:*</exclude>
                  <exclude>org.jspecify:*</exclude>
                </excludes>
              </artifactSet>
              <relocations>
                <relocation><pattern>dev.hookline.sink.clickhouse</pattern><shadedPattern>${shaded}.sink.clickhouse</shadedPattern></relocation>
                <relocation><pattern>com.clickhouse</pattern><shadedPattern>${shaded}.clickhouse</shadedPattern></relocation>
                <relocation><pattern>com.fasterxml</pattern><shadedPattern>${shaded}.fasterxml</shadedPattern></relocation>
                <relocation><pattern>com.google</pattern><shadedPattern>${shaded}.google</shadedPattern></relocation>
                <relocation><pattern>org.apache.commons</pattern><shadedPattern>${shaded}.commons</shadedPattern></relocation>
                <relocation><pattern>org.apache.hc</pattern><shadedPattern>${shaded}.hc</shadedPattern></relocation>
                <relocation><pattern>org.objectweb</pattern><shadedPattern>${shaded}.objectweb</shadedPattern></relocation>
                <relocation><pattern>org.roaringbitmap</pattern><shadedPattern>${shaded}.roaringbitmap</shadedPattern></relocation>
              </relocations>
              <filters>
                <filter>
                  <artifact>*:*</artifact>
                  <excludes><exclude>META-INF/versions/**</exclude><exclude>module-info.class</exclude></excludes>
                </filter>
              </filters>
              <transformers>
                <transformer implementation="org.apache.maven.plugins.shade.resource.ServicesResourceTransformer"/>
                <transformer implementation="org.apache.maven.plugins.shade.resource.ApacheNoticeResourceTransformer">
                  <addHeader>false</addHeader>
                </transformer>
              </transformers>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
