<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
    <modelVersion>4.0.0</modelVersion>

    <parent>
        <groupId>dev.fencing</groupId>
        <artifactId>fencing-parent</artifactId>
        <version>0.16.0</version>
        <relativePath>../../pom.xml</relativePath>
    </parent>

    <artifactId>dev.fencing.gradle.plugin</artifactId>
    <packaging>pom</packaging>

    <name>Fencing Gradle plugin marker</name>
    <description>Lets Gradle find the plugin by its id, dev.fencing.</description>

    <dependencies>
        <dependency>
            <groupId>dev.fencing</groupId>
            <artifactId>fencing-gradle-plugin</artifactId>
        </dependency>
    </dependencies>

    <build>
        <plugins>
            <plugin>
                <groupId>org.codehaus.mojo</groupId>
                <artifactId>flatten-maven-plugin</artifactId>
                <configuration>
                    <!-- By default, a module of this packaging is published with its parent. -->
                    <updatePomFile>true</updatePomFile>
                </configuration>
            </plugin>
        </plugins>
    </build>

    <profiles>
        <profile>
            <!-- The demo does not build the plugin. -->
            <id>demo</id>
            <properties>
                <maven.install.skip>true</maven.install.skip>
            </properties>
        </profile>
    </profiles>
</project>
