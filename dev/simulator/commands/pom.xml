<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.hookline</groupId>
    <artifactId>hookline</artifactId>
    <version>${revision}</version>
    <relativePath>../../../pom.xml</relativePath>
  </parent>

  <artifactId>simulator-commands</artifactId>
  <description>Sends simulated webhooks. Adds the demo command.</description>

  <properties>
    <hookline.layer>${layer.dev}</hookline.layer>
    <hookline.uses.processes>true</hookline.uses.processes>
    <test.reruns>0</test.reruns>
    <hookline.lib>standalone</hookline.lib>
  </properties>

  <dependencies>
    <dependency><groupId>dev.hookline</groupId><artifactId>simulator-organisation</artifactId></dependency>
    <dependency><groupId>dev.hookline</groupId><artifactId>standalone-supervisor</artifactId></dependency>
    <dependency><groupId>dev.hookline</groupId><artifactId>user-tables</artifactId></dependency>
    <dependency><groupId>dev.hookline</groupId><artifactId>status</artifactId></dependency>
    <dependency><groupId>org.awaitility</groupId><artifactId>awaitility</artifactId><scope>compile</scope></dependency>
    <dependency><groupId>dev.hookline</groupId><artifactId>providers</artifactId><scope>test</scope><type>test-jar</type></dependency>
    <dependency><groupId>dev.hookline</groupId><artifactId>cli</artifactId><scope>test</scope><type>test-jar</type></dependency>
    <dependency><groupId>dev.hookline</groupId><artifactId>reconciler</artifactId><scope>test</scope><type>test-jar</type></dependency>
    <dependency><groupId>dev.hookline</groupId><artifactId>outbox</artifactId><scope>test</scope><type>test-jar</type></dependency>
    <dependency><groupId>dev.hookline</groupId><artifactId>test-support</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.seleniumhq.selenium</groupId><artifactId>selenium-chrome-driver</artifactId><scope>test</scope></dependency>
  </dependencies>

  <build>
    <plugins>
      <!-- Tests of other modules use this module's fixtures. -->
      <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-jar-plugin</artifactId>
        <executions><execution><id>fixtures</id><goals><goal>test-jar</goal></goals></execution></executions>
      </plugin>
      <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-dependency-plugin</artifactId></plugin>
    </plugins>
  </build>
</project>
