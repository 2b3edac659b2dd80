<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
    <modelVersion>4.0.0</modelVersion>

    <parent>
        <groupId>dev.fencing</groupId>
        <artifactId>fencing-test-parent</artifactId>
        <version>0.16.0</version>
    </parent>

    <artifactId>fencing-test-goals</artifactId>
    <packaging>pom</packaging>

    <name>Tests of the Maven goals</name>
    <description>Runs the packaged plugin on sample projects, in a module that no other waits for.</description>

    <properties>
        <maven.install.skip>true</maven.install.skip>
        <!-- Unlike invoker.test, this selects only among the projects of this module. -->
        <goals.projects>*</goals.projects>
    </properties>

    <dependencies>
        <dependency>
            <groupId>dev.fencing</groupId>
            <artifactId>fencing-maven-plugin</artifactId>
        </dependency>
    </dependencies>

    <build>
        <plugins>
            <plugin>
                <!-- Each folder of src/it is a project that is built with the plugin, using a separate local repository. -->
                <artifactId>maven-invoker-plugin</artifactId>
                <configuration>
                    <pomIncludes>
                        <pomInclude>${goals.projects}</pomInclude>
                    </pomIncludes>
                    <pomExcludes>
                        <pomExclude>settings.xml</pomExclude>
                    </pomExcludes>
                    <cloneProjectsTo>${project.build.directory}/it</cloneProjectsTo>
                    <localRepositoryPath>${project.build.directory}/local-repo</localRepositoryPath>
                    <settingsFile>src/it/settings.xml</settingsFile>
                    <mergeUserSettings>true</mergeUserSettings>
                    <mavenOpts>${sample.jvm}</mavenOpts>
                    <extraArtifacts>
                        <!-- The driver in the sample project that has a database. -->
                        <extraArtifact>com.h2database:h2:${h2.version}</extraArtifact>
                    </extraArtifacts>
                    <parallelThreads>2</parallelThreads>
                    <preBuildHookScript>prebuild</preBuildHookScript>
                    <postBuildHookScript>verify</postBuildHookScript>
                    <streamLogsOnFailures>true</streamLogsOnFailures>
                    <skipInvocation>${samples.skip}</skipInvocation>
                    <skipInstallation>${samples.skip}</skipInstallation>
                </configuration>
                <executions>
                    <execution>
                        <id>projects</id>
                        <goals>
                            <goal>install</goal>
                            <goal>integration-test</goal>
                            <goal>verify</goal>
                        </goals>
                    </execution>
                </executions>
            </plugin>
        </plugins>
    </build>
</project>
