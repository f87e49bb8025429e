<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.hookline.metrics</groupId>
    <artifactId>delivery-metrics</artifactId>
    <version>${revision}</version>
  </parent>

  <artifactId>metrics-schema</artifactId>
  <description>The tables and views of the delivery metrics.</description>

  <dependencies>
    <dependency><groupId>dev.hookline</groupId><artifactId>clickhouse-schema</artifactId></dependency>
    <dependency><groupId>dev.hookline</groupId><artifactId>clickhouse-schema</artifactId><scope>test</scope><type>test-jar</type></dependency>
    <dependency><groupId>com.clickhouse</groupId><artifactId>client-v2</artifactId><scope>test</scope></dependency>
    <dependency><groupId>dev.hookline</groupId><artifactId>test-support</artifactId><scope>test</scope></dependency>
  </dependencies>
</project>
