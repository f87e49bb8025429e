<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.hookline.metrics</groupId>
    <artifactId>delivery-metrics</artifactId>
    <version>${revision}</version>
  </parent>

  <artifactId>metrics-demo</artifactId>
  <description>Adds the metrics' part of the demo, and puts the application into the local stack.</description>

  <properties>
    <hookline.uses.processes>true</hookline.uses.processes>
    <test.reruns>0</test.reruns>
    <hookline.lib>application/standalone</hookline.lib>
  </properties>

  <dependencies>
    <dependency><groupId>dev.hookline</groupId><artifactId>simulator-commands</artifactId></dependency>
    <dependency><groupId>dev.hookline.metrics</groupId><artifactId>metrics-cli</artifactId></dependency>
    <dependency><groupId>dev.hookline.metrics</groupId><artifactId>metrics-worker</artifactId></dependency>
    <dependency><groupId>dev.hookline.metrics</groupId><artifactId>metrics-console</artifactId></dependency>
    <!-- The simulator needs it at run time, and the root pom gives it the test scope. -->
    <dependency><groupId>org.awaitility</groupId><artifactId>awaitility</artifactId><scope>runtime</scope></dependency>
    <dependency><groupId>dev.hookline</groupId><artifactId>cli</artifactId><scope>test</scope><type>test-jar</type></dependency>
    <dependency><groupId>dev.hookline</groupId><artifactId>simulator-commands</artifactId><scope>test</scope><type>test-jar</type></dependency>
    <dependency><groupId>dev.hookline</groupId><artifactId>reconciler</artifactId><scope>test</scope><type>test-jar</type></dependency>
    <dependency><groupId>dev.hookline.metrics</groupId><artifactId>importer</artifactId><scope>test</scope><type>test-jar</type></dependency>
    <dependency><groupId>dev.hookline</groupId><artifactId>providers</artifactId><scope>test</scope><type>test-jar</type></dependency>
    <dependency><groupId>dev.hookline</groupId><artifactId>test-support</artifactId><scope>test</scope></dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-dependency-plugin</artifactId></plugin>
    </plugins>
  </build>
</project>
