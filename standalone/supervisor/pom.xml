<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.hookline</groupId>
    <artifactId>hookline</artifactId>
    <version>${revision}</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>

  <artifactId>standalone-supervisor</artifactId>
  <description>Runs all of Hookline on one machine. Adds the commands up, down and logs.</description>

  <properties>
    <hookline.layer>${layer.standalone}</hookline.layer>
    <hookline.uses.processes>true</hookline.uses.processes>
  </properties>

  <dependencies>
    <dependency><groupId>dev.hookline</groupId><artifactId>standalone-servers</artifactId></dependency>
    <dependency><groupId>dev.hookline</groupId><artifactId>cli</artifactId></dependency>
    <dependency><groupId>dev.hookline</groupId><artifactId>console</artifactId></dependency>
    <dependency><groupId>dev.hookline</groupId><artifactId>ingest-gateway</artifactId></dependency>
    <dependency><groupId>dev.hookline</groupId><artifactId>worker</artifactId></dependency>
    <dependency><groupId>dev.hookline</groupId><artifactId>status</artifactId></dependency>
    <!-- only for the build order: they fill target/dist -->
    <dependency>
      <groupId>dev.hookline</groupId><artifactId>flink-jars</artifactId><version>${project.version}</version><type>pom</type><scope>test</scope>
      <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>
    <dependency>
      <groupId>dev.hookline</groupId><artifactId>flink-jobs</artifactId><version>${project.version}</version><type>pom</type><scope>test</scope>
      <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>
    <dependency><groupId>dev.hookline</groupId><artifactId>cli</artifactId><scope>test</scope><type>test-jar</type></dependency>
    <dependency><groupId>dev.hookline</groupId><artifactId>test-support</artifactId><scope>test</scope></dependency>
  </dependencies>

  <build>
    <resources>
      <resource><directory>src/main/resources</directory></resource>
      <!-- Flink runs with the same configuration as in the image. -->
      <resource>
        <directory>../../deploy/docker/flink</directory>
        <targetPath>dev/hookline/standalone/servers/flink</targetPath>
      </resource>
    </resources>
  </build>
</project>
