<?xml version="1.0" encoding="UTF-8"?>
<!-- The sample projects copy what the outer build has already downloaded before they try the network. -->
<settings xmlns="http://maven.apache.org/SETTINGS/1.0.0">
    <servers>
        <server>
            <id>sample-database</id>
            <username>auditor</username>
            <password>sample-password</password>
        </server>
    </servers>
    <mirrors>
        <!-- A match by id takes precedence over a user's mirror of all repositories. -->
        <mirror>
            <id>outer-build</id>
            <mirrorOf>outer-build</mirrorOf>
            <url>@localRepositoryUrl@</url>
        </mirror>
    </mirrors>
    <profiles>
        <profile>
            <id>outer-build</id>
            <repositories>
                <repository>
                    <id>outer-build</id>
                    <url>@localRepositoryUrl@</url>
                    <releases>
                        <checksumPolicy>ignore</checksumPolicy>
                    </releases>
                </repository>
            </repositories>
            <pluginRepositories>
                <pluginRepository>
                    <id>outer-build</id>
                    <url>@localRepositoryUrl@</url>
                    <releases>
                        <checksumPolicy>ignore</checksumPolicy>
                    </releases>
                </pluginRepository>
            </pluginRepositories>
        </profile>
    </profiles>
    <activeProfiles>
        <activeProfile>outer-build</activeProfile>
    </activeProfiles>
</settings>
