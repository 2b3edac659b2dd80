<?xml version="1.0" encoding="UTF-8"?>
<!-- The consumer takes Fencing from the staged folder, and everything else from Maven Central. -->
<settings xmlns="http://maven.apache.org/SETTINGS/1.0.0">
    <mirrors>
        <!-- A match by id takes precedence over a user's mirror of all repositories. -->
        <mirror>
            <id>staged</id>
            <mirrorOf>staged</mirrorOf>
            <url>file:@release.folder@</url>
        </mirror>
    </mirrors>
    <profiles>
        <profile>
            <id>staged</id>
            <repositories>
                <repository>
                    <id>staged</id>
                    <url>file:@release.folder@</url>
                    <releases>
                        <checksumPolicy>fail</checksumPolicy>
                    </releases>
                </repository>
            </repositories>
            <pluginRepositories>
                <pluginRepository>
                    <id>staged</id>
                    <url>file:@release.folder@</url>
                    <releases>
                        <checksumPolicy>fail</checksumPolicy>
                    </releases>
                </pluginRepository>
            </pluginRepositories>
        </profile>
    </profiles>
    <activeProfiles>
        <activeProfile>staged</activeProfile>
    </activeProfiles>
</settings>
