<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.hookline.metrics</groupId>
    <artifactId>delivery-metrics</artifactId>
    <version>${revision}</version>
  </parent>

  <artifactId>facts</artifactId>
  <description>The delivery rules: a pure function from objects and a catalog to facts.</description>

  <dependencies>
    <dependency><groupId>dev.hookline</groupId><artifactId>model</artifactId></dependency>
    <dependency><groupId>com.fasterxml.jackson.dataformat</groupId><artifactId>jackson-dataformat-yaml</artifactId></dependency>
    <dependency><groupId>dev.hookline</groupId><artifactId>providers</artifactId><scope>test</scope></dependency>
    <dependency><groupId>dev.hookline</groupId><artifactId>providers</artifactId><scope>test</scope><type>test-jar</type></dependency>
    <dependency><groupId>dev.hookline</groupId><artifactId>simulator-organisation</artifactId><scope>test</scope></dependency>
    <dependency><groupId>com.fasterxml.jackson.core</groupId><artifactId>jackson-databind</artifactId></dependency>
    <dependency><groupId>org.eclipse.jgit</groupId><artifactId>org.eclipse.jgit</artifactId><scope>test</scope></dependency>
    <dependency><groupId>dev.hookline</groupId><artifactId>test-support</artifactId><scope>test</scope></dependency>
  </dependencies>

  <build>
    <plugins>
      <!-- Tests of other modules use this module's fixtures. -->
      <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-jar-plugin</artifactId>
        <executions><execution><id>fixtures</id><goals><goal>test-jar</goal></goals></execution></executions>
      </plugin>
    </plugins>
  </build>
</project>
