<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.hookline.metrics</groupId>
    <artifactId>delivery-metrics</artifactId>
    <version>${revision}</version>
  </parent>

  <artifactId>metrics-trials</artifactId>
  <description>Adds a fault and a check to the chaos suite, and a benchmark. It is not part of the product.</description>

  <properties>
    <hookline.uses.processes>true</hookline.uses.processes>
    <hookline.lib>chaos</hookline.lib>
  </properties>

  <dependencies>
    <dependency><groupId>dev.hookline.metrics</groupId><artifactId>metrics-demo</artifactId></dependency>
    <dependency><groupId>org.awaitility</groupId><artifactId>awaitility</artifactId><scope>compile</scope></dependency>
    <!-- Provided, so that neither host gets the libraries of the other. -->
    <dependency><groupId>dev.hookline</groupId><artifactId>chaos-tests</artifactId><version>${project.version}</version><scope>provided</scope></dependency>
    <dependency><groupId>dev.hookline</groupId><artifactId>benchmarks</artifactId><version>${project.version}</version><scope>provided</scope></dependency>
  </dependencies>

  <build>
    <plugins>
      <!-- The inherited executions fill lib/chaos, and these fill lib/bench. -->
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <id>bench-directory</id>
            <phase>package</phase>
            <goals><goal>copy-dependencies</goal></goals>
            <configuration>
              <outputDirectory>${hookline.dist}/lib/bench</outputDirectory>
              <includeScope>runtime</includeScope>
            </configuration>
          </execution>
          <execution>
            <id>bench-own-jar</id>
            <phase>package</phase>
            <goals><goal>copy</goal></goals>
            <configuration>
              <outputDirectory>${hookline.dist}/lib/bench</outputDirectory>
              <artifactItems>
                <artifactItem><groupId>${project.groupId}</groupId><artifactId>${project.artifactId}</artifactId><version>${project.version}</version></artifactItem>
              </artifactItems>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
