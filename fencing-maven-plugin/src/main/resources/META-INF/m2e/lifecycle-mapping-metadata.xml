<?xml version="1.0" encoding="UTF-8"?>
<!-- Eclipse and VS Code would otherwise run a goal that is bound to an early phase at every save. -->
<lifecycleMappingMetadata>
    <pluginExecutions>
        <pluginExecution>
            <pluginExecutionFilter>
                <goals>
                    <goal>baseline</goal>
                    <goal>check</goal>
                    <goal>explain</goal>
                    <goal>guards</goal>
                    <goal>help</goal>
                    <goal>jobs</goal>
                    <goal>migration</goal>
                    <goal>report</goal>
                    <goal>reset-epochs</goal>
                    <goal>survey</goal>
                    <goal>verify-database</goal>
                </goals>
            </pluginExecutionFilter>
            <action>
                <ignore/>
            </action>
        </pluginExecution>
    </pluginExecutions>
</lifecycleMappingMetadata>
