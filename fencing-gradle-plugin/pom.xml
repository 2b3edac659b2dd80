<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
    <modelVersion>4.0.0</modelVersion>

    <parent>
        <groupId>dev.fencing</groupId>
        <artifactId>fencing-parent</artifactId>
        <version>0.16.0</version>
    </parent>

    <artifactId>fencing-gradle-plugin</artifactId>

    <name>Fencing Gradle plugin</name>
    <description>Checks a Gradle build for unfenced writes, and writes the migrations for its guards.</description>

    <dependencies>
        <dependency>
            <groupId>dev.gradleplugins</groupId>
            <artifactId>gradle-api</artifactId>
            <type>${large.type}</type>
            <scope>provided</scope>
        </dependency>
        <dependency>
            <!-- Only so that the command line is built first. -->
            <groupId>dev.fencing</groupId>
            <artifactId>fencing-engine</artifactId>
            <scope>provided</scope>
            <exclusions>
                <exclusion>
                    <groupId>*</groupId>
                    <artifactId>*</artifactId>
                </exclusion>
            </exclusions>
        </dependency>
    </dependencies>

    <build>
        <resources>
            <resource>
                <directory>src/main/resources</directory>
                <filtering>true</filtering>
            </resource>
            <resource>
                <directory>..</directory>
                <includes>
                    <include>LICENSE</include>
                </includes>
                <targetPath>META-INF</targetPath>
            </resource>
        </resources>
        <plugins>
            <plugin>
                <!-- The command line is a resource. As a dependency, its libraries would replace those of other plugins. -->
                <artifactId>maven-antrun-plugin</artifactId>
                <executions>
                    <execution>
                        <id>command-line</id>
                        <phase>prepare-package</phase>
                        <goals>
                            <goal>run</goal>
                        </goals>
                        <configuration>
                            <target>
                                <copy file="${command-line.jar}" todir="${project.build.outputDirectory}/dev/fencing/gradle" overwrite="true"/>
                            </target>
                        </configuration>
                    </execution>
                </executions>
            </plugin>
            <plugin>
                <artifactId>maven-source-plugin</artifactId>
            </plugin>
            <plugin>
                <artifactId>maven-javadoc-plugin</artifactId>
            </plugin>
        </plugins>
    </build>

    <profiles>
        <profile>
            <!-- The demo does not download Gradle's API, so it builds and installs no plugin; see docs/gradle.md. -->
            <id>demo</id>
            <properties>
                <maven.install.skip>true</maven.install.skip>
            </properties>
            <build>
                <!-- No other build may take the jar without classes for the plugin. -->
                <directory>${project.basedir}/target/demo</directory>
                <plugins>
                    <plugin>
                        <artifactId>maven-compiler-plugin</artifactId>
                        <executions>
                            <execution>
                                <id>default-compile</id>
                                <phase>none</phase>
                            </execution>
                        </executions>
                    </plugin>
                    <plugin>
                        <artifactId>maven-antrun-plugin</artifactId>
                        <executions>
                            <execution>
                                <id>command-line</id>
                                <phase>none</phase>
                            </execution>
                        </executions>
                    </plugin>
                </plugins>
            </build>
        </profile>
    </profiles>
</project>
