<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.hookline.metrics</groupId>
    <artifactId>delivery-metrics</artifactId>
    <version>${revision}</version>
  </parent>

  <artifactId>metrics-trials</artifactId>
  <description>Adds a fault and a check to the chaos suite, and a benchmark. It is not part of the product.</description>

  <properties>
    <hookline.uses.processes>true</hookline.uses.processes>
    <test.reruns>0</test.reruns>
    <hookline.lib>application/chaos</hookline.lib>
  </properties>

  <dependencies>
    <dependency><groupId>dev.hookline.metrics</groupId><artifactId>metrics-demo</artifactId></dependency>
    <dependency><groupId>org.awaitility</groupId><artifactId>awaitility</artifactId><scope>compile</scope></dependency>
    <!-- Provided, so that the chaos suite and the benchmarks do not get each other's libraries. -->
    <dependency><groupId>dev.hookline</groupId><artifactId>chaos-tests</artifactId><version>${project.version}</version><scope>provided</scope></dependency>
    <dependency><groupId>dev.hookline</groupId><artifactId>benchmarks</artifactId><version>${project.version}</version><scope>provided</scope></dependency>
    <dependency><groupId>dev.hookline</groupId><artifactId>chaos-tests</artifactId><version>${project.version}</version><scope>test</scope><type>test-jar</type></dependency>
    <dependency><groupId>dev.hookline</groupId><artifactId>cli</artifactId><scope>test</scope><type>test-jar</type></dependency>
    <dependency><groupId>dev.hookline</groupId><artifactId>providers</artifactId><scope>test</scope><type>test-jar</type></dependency>
    <dependency><groupId>dev.hookline</groupId><artifactId>clickhouse-schema</artifactId><scope>test</scope><type>test-jar</type></dependency>
  </dependencies>

  <build>
    <plugins>
      <!-- The inherited executions fill lib/application/chaos, and these fill lib/application/bench. -->
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <id>bench-directory</id>
            <phase>package</phase>
            <goals><goal>copy-dependencies</goal></goals>
            <configuration>
              <outputDirectory>${hookline.dist}/lib/application/bench</outputDirectory>
              <includeScope>runtime</includeScope>
            </configuration>
          </execution>
          <execution>
            <id>bench-own-jar</id>
            <phase>package</phase>
            <goals><goal>copy</goal></goals>
            <configuration>
              <outputDirectory>${hookline.dist}/lib/application/bench</outputDirectory>
              <artifactItems>
                <artifactItem><groupId>${project.groupId}</groupId><artifactId>${project.artifactId}</artifactId><version>${project.version}</version></artifactItem>
              </artifactItems>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
