<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.hookline</groupId>
    <artifactId>hookline</artifactId>
    <version>${revision}</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>

  <artifactId>alerts</artifactId>
  <description>Alert rules: validates and runs their SQL, and turns the rows into messages.</description>

  <properties>
    <hookline.layer>${layer.operations}</hookline.layer>
  </properties>

  <dependencies>
    <dependency><groupId>dev.hookline</groupId><artifactId>clients</artifactId></dependency>
    <dependency><groupId>dev.hookline</groupId><artifactId>clickhouse-schema</artifactId></dependency>
    <dependency><groupId>dev.hookline</groupId><artifactId>outbox</artifactId></dependency>
  </dependencies>
</project>
