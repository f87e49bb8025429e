<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.hookline</groupId>
    <artifactId>hookline</artifactId>
    <version>${revision}</version>
  </parent>

  <artifactId>cli</artifactId>
  <description>The hookline command: parses arguments, calls a library, prints.</description>

  <properties>
    <hookline.lib>cli</hookline.lib>
  </properties>

  <dependencies>
    <dependency><groupId>dev.hookline</groupId><artifactId>common</artifactId></dependency>
    <dependency><groupId>dev.hookline</groupId><artifactId>clickhouse-schema</artifactId></dependency>
    <dependency><groupId>dev.hookline</groupId><artifactId>maintenance</artifactId></dependency>
    <dependency><groupId>dev.hookline</groupId><artifactId>reconciler</artifactId></dependency>
    <dependency><groupId>dev.hookline</groupId><artifactId>panels-and-alerts</artifactId></dependency>
    <dependency><groupId>dev.hookline</groupId><artifactId>user-tables</artifactId></dependency>
    <dependency><groupId>info.picocli</groupId><artifactId>picocli</artifactId></dependency>
    <dependency><groupId>org.apache.commons</groupId><artifactId>commons-csv</artifactId></dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-api</artifactId></dependency>
    <dependency><groupId>org.apache.logging.log4j</groupId><artifactId>log4j-slf4j2-impl</artifactId><scope>runtime</scope></dependency>
    <dependency><groupId>dev.hookline</groupId><artifactId>common</artifactId><scope>test</scope><type>test-jar</type></dependency>
    <dependency><groupId>dev.hookline</groupId><artifactId>providers</artifactId><scope>test</scope><type>test-jar</type></dependency>
    <dependency><groupId>dev.hookline</groupId><artifactId>audit</artifactId><scope>test</scope><type>test-jar</type></dependency>
    <dependency><groupId>dev.hookline</groupId><artifactId>reconciler</artifactId><scope>test</scope><type>test-jar</type></dependency>
    <!-- for the fake API server of the reconciler's tests -->
    <dependency><groupId>io.javalin</groupId><artifactId>javalin</artifactId><scope>test</scope></dependency>
    <dependency><groupId>dev.hookline</groupId><artifactId>simulator</artifactId><scope>test</scope></dependency>
    <dependency><groupId>dev.hookline</groupId><artifactId>clickhouse-schema</artifactId><scope>test</scope><type>test-jar</type></dependency>
    <dependency><groupId>dev.hookline</groupId><artifactId>test-support</artifactId><scope>test</scope></dependency>
    <dependency><groupId>dev.hookline</groupId><artifactId>user-tables</artifactId><scope>test</scope><type>test-jar</type></dependency>
  </dependencies>

  <build>
    <resources>
      <resource><directory>src/main/resources</directory></resource>
      <resource><directory>src/main/filtered</directory><filtering>true</filtering></resource>
    </resources>
    <plugins>
      <!-- Tests of other modules use this module's fixtures. -->
      <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-jar-plugin</artifactId>
        <executions><execution><id>fixtures</id><goals><goal>test-jar</goal></goals></execution></executions>
      </plugin>
      <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-dependency-plugin</artifactId></plugin>
    </plugins>
  </build>
</project>
