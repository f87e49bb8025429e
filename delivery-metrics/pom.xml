<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.hookline</groupId>
    <artifactId>hookline</artifactId>
    <version>${revision}</version>
  </parent>

  <groupId>dev.hookline.metrics</groupId>
  <artifactId>delivery-metrics</artifactId>
  <packaging>pom</packaging>
  <description>The delivery metrics: an application on the pipeline's tables. The pipeline works without this folder.</description>

  <modules>
    <module>schema</module>
    <module>facts</module>
    <module>fact-store</module>
    <module>findings</module>
    <module>reports</module>
    <module>importer</module>
    <module>cli</module>
    <module>worker</module>
    <module>console</module>
    <module>demo</module>
    <module>trials</module>
  </modules>

  <properties>
    <hookline.is.application>true</hookline.is.application>
    <hookline.layer>dev.hookline</hookline.layer>
  </properties>

  <dependencyManagement>
    <dependencies>
      <dependency><groupId>dev.hookline.metrics</groupId><artifactId>facts</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.hookline.metrics</groupId><artifactId>fact-store</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.hookline.metrics</groupId><artifactId>findings</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.hookline.metrics</groupId><artifactId>importer</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.hookline.metrics</groupId><artifactId>reports</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.hookline.metrics</groupId><artifactId>reports</artifactId><version>${project.version}</version><type>test-jar</type></dependency>
      <dependency><groupId>dev.hookline.metrics</groupId><artifactId>facts</artifactId><version>${project.version}</version><type>test-jar</type></dependency>
      <dependency><groupId>dev.hookline.metrics</groupId><artifactId>importer</artifactId><version>${project.version}</version><type>test-jar</type></dependency>
      <dependency><groupId>dev.hookline.metrics</groupId><artifactId>metrics-schema</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.hookline.metrics</groupId><artifactId>metrics-cli</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.hookline.metrics</groupId><artifactId>metrics-worker</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.hookline.metrics</groupId><artifactId>metrics-console</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.hookline.metrics</groupId><artifactId>metrics-demo</artifactId><version>${project.version}</version></dependency>
    </dependencies>
  </dependencyManagement>
</project>
