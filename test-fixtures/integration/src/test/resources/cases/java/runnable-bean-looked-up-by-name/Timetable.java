package com.tenancyco.app;

import java.util.Map;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Configuration;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.scheduling.annotation.SchedulingConfigurer;
import org.springframework.scheduling.config.ScheduledTaskRegistrar;

@Configuration
public class Timetable implements SchedulingConfigurer {
    @Autowired ApplicationContext context;
    @Autowired JdbcTemplate jdbc;

    @Override
    public void configureTasks(ScheduledTaskRegistrar registrar) {
        for (Map<String, Object> row : jdbc.queryForList("SELECT bean, cron FROM timetable")) {
            registrar.addCronTask(context.getBean((String) row.get("bean"), Runnable.class), (String) row.get("cron"));
        }
    }
}
