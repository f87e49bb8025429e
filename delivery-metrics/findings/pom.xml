<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.hookline.metrics</groupId>
    <artifactId>delivery-metrics</artifactId>
    <version>${revision}</version>
  </parent>

  <artifactId>findings</artifactId>
  <description>Finds what changed, since when, and whether it is more than noise.</description>

  <dependencies>
    <dependency><groupId>dev.hookline</groupId><artifactId>clients</artifactId></dependency>
    <dependency><groupId>dev.hookline.metrics</groupId><artifactId>fact-store</artifactId></dependency>
    <dependency><groupId>dev.hookline</groupId><artifactId>status</artifactId></dependency>
  </dependencies>

</project>
