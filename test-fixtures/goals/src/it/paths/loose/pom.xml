<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0">
    <modelVersion>4.0.0</modelVersion>
    <!-- It has no parent, and so does not run the plugin. -->
    <groupId>dev.fencing.it</groupId>
    <version>1-SNAPSHOT</version>
    <artifactId>loose</artifactId>
    <dependencies>
        <dependency>
            <groupId>dev.fencing.it</groupId>
            <artifactId>core</artifactId>
            <version>1-SNAPSHOT</version>
        </dependency>
    </dependencies>
</project>
