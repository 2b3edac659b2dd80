<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0">
    <modelVersion>4.0.0</modelVersion>
    <groupId>dev.fencing.it</groupId>
    <artifactId>paths</artifactId>
    <version>1-SNAPSHOT</version>
    <packaging>pom</packaging>
    <modules>
        <module>core</module>
        <module>jobs</module>
        <module>loose</module>
        <module>last</module>
    </modules>
    <build>
        <plugins>
            <plugin>
                <groupId>dev.fencing</groupId>
                <artifactId>fencing-maven-plugin</artifactId>
                <version>@project.version@</version>
                <executions>
                    <execution>
                        <!-- An early phase, so that nothing needs to compile. -->
                        <phase>validate</phase>
                        <goals>
                            <goal>check</goal>
                        </goals>
                    </execution>
                </executions>
            </plugin>
        </plugins>
    </build>
</project>
