<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.hookline.metrics</groupId>
    <artifactId>delivery-metrics</artifactId>
    <version>${revision}</version>
  </parent>

  <artifactId>metrics-console</artifactId>
  <description>Adds the pages of the delivery metrics.</description>

  <properties>
    <hookline.uses.processes>true</hookline.uses.processes>
    <hookline.lib>application/console</hookline.lib>
  </properties>

  <dependencies>
    <dependency><groupId>dev.hookline</groupId><artifactId>console</artifactId></dependency>
    <dependency><groupId>dev.hookline.metrics</groupId><artifactId>reports</artifactId></dependency>
    <dependency><groupId>dev.hookline.metrics</groupId><artifactId>reports</artifactId><scope>test</scope><type>test-jar</type></dependency>
    <dependency><groupId>dev.hookline</groupId><artifactId>providers</artifactId><scope>test</scope><type>test-jar</type></dependency>
    <dependency><groupId>dev.hookline</groupId><artifactId>clickhouse-schema</artifactId><scope>test</scope><type>test-jar</type></dependency>
    <dependency><groupId>dev.hookline</groupId><artifactId>simulator-organisation</artifactId><scope>test</scope></dependency>
    <dependency><groupId>dev.hookline</groupId><artifactId>test-support</artifactId><scope>test</scope></dependency>
    <dependency><groupId>dev.hookline</groupId><artifactId>console</artifactId><scope>test</scope><type>test-jar</type></dependency>
    <dependency><groupId>org.seleniumhq.selenium</groupId><artifactId>selenium-chrome-driver</artifactId><scope>test</scope></dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-dependency-plugin</artifactId></plugin>
    </plugins>
  </build>
</project>
