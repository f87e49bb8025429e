<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.hookline.metrics</groupId>
    <artifactId>delivery-metrics</artifactId>
    <version>${revision}</version>
  </parent>

  <artifactId>fact-store</artifactId>
  <description>Keeps the facts in ClickHouse up to date as objects change.</description>

  <properties>
    <test.reruns>0</test.reruns>
  </properties>

  <dependencies>
    <dependency><groupId>dev.hookline.metrics</groupId><artifactId>metrics-schema</artifactId></dependency>
    <dependency><groupId>dev.hookline.metrics</groupId><artifactId>facts</artifactId></dependency>
    <dependency><groupId>dev.hookline</groupId><artifactId>clients</artifactId></dependency>
    <dependency><groupId>dev.hookline</groupId><artifactId>clickhouse-schema</artifactId></dependency>
    <dependency><groupId>dev.hookline</groupId><artifactId>audit</artifactId></dependency>
    <dependency><groupId>dev.hookline</groupId><artifactId>audit</artifactId><scope>test</scope><type>test-jar</type></dependency>
    <dependency><groupId>com.clickhouse</groupId><artifactId>client-v2</artifactId><scope>test</scope></dependency>
    <dependency><groupId>dev.hookline</groupId><artifactId>providers</artifactId><scope>test</scope><type>test-jar</type></dependency>
    <dependency><groupId>dev.hookline</groupId><artifactId>simulator-organisation</artifactId><scope>test</scope></dependency>
    <dependency><groupId>dev.hookline</groupId><artifactId>clickhouse-schema</artifactId><scope>test</scope><type>test-jar</type></dependency>
    <dependency><groupId>dev.hookline</groupId><artifactId>test-support</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.apache.logging.log4j</groupId><artifactId>log4j-slf4j2-impl</artifactId><scope>test</scope></dependency>
  </dependencies>

</project>
