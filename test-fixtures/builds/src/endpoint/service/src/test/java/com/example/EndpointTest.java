package com.example;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fencing.annotations.FencedJob;
import dev.fencing.runtime.CurrentJob;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.logging.Logger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.http.HttpMethod;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.security.config.Customizer;
import org.springframework.security.config.annotation.web.builders.HttpSecurity;
import org.springframework.security.core.userdetails.User;
import org.springframework.security.provisioning.InMemoryUserDetailsManager;
import org.springframework.security.web.SecurityFilterChain;

@Timeout(120)
class EndpointTest {

    private static final String EXPOSED = "management.endpoints.web.exposure.include=fencing,configprops";
    private static final String GRANTED = "management.endpoint.fencing.access=unrestricted";
    private static final String STOP = "{\"action\":\"stop\",\"job\":\"daily-bonus\"}";
    private static final String RUN = "{\"action\":\"run\",\"job\":\"daily-bonus\"}";
    private static final BlockingQueue<String> EVENTS = new LinkedBlockingQueue<>();

    private final HttpClient http = HttpClient.newHttpClient();
    private String root = "";

    @Test
    void itIsNotExposedUnlessItIsListed() throws Exception {
        try (var application = start(GRANTED)) {
            assertThat(get("operator", "/fencing")).startsWith("404");
            assertThat(post("operator", STOP)).startsWith("404");
        }
    }

    @Test
    void itIsReadOnlyUnlessItsOwnPropertyGrantsMore() throws Exception {
        try (var application = start(EXPOSED, "management.endpoint.configprops.show-values=always")) {
            assertThat(get("viewer", "/fencing")).startsWith("200").contains("daily-bonus", "NEVER_RUN");
            assertThat(post("operator", RUN)).startsWith("405");
            assertThat(get("viewer", "/configprops/fencing.runtime")).contains("\"enabled\":true");
        }
    }

    @Test
    void anOperatorListsRunsStopsAndPausesDeclaredJobs() throws Exception {
        List<String> log = new CopyOnWriteArrayList<>();
        Logger logger = Logger.getLogger("dev.fencing.runtime.boot.FencingEndpoint");
        try (var application = start(EXPOSED, GRANTED)) {
            logger.setFilter(entry -> log.add(entry.getMessage()));
            assertThat(post("", RUN)).startsWith("401");
            assertThat(post("viewer", RUN)).startsWith("403");
            assertThat(post("operator", "{\"action\":\"run\",\"job\":\"pay\"}")).startsWith("404");
            assertThat(post("operator", "{\"action\":\"run\",\"job\":\"refund-1\"}")).startsWith("409");
            assertThat(post("operator", "{\"action\":\"drop\",\"job\":\"daily-bonus\"}")).startsWith("400");
            assertThat(post("operator", "{\"action\":\"pause\",\"job\":\"daily-bonus\"}")).startsWith("400");
            assertThat(post("operator", "{\"action\":\"stop\"}")).startsWith("400");
            assertThat(post("operator", RUN.replace("}", ",\"dryRun\":true}"))).startsWith("400").contains("unknown field");
            assertThat(post("operator", RUN.replace("}", ",\"stop\":true}"))).startsWith("400");
            assertThat(post("operator", STOP.replace("daily-bonus", "refund-#{#id}"))).startsWith("409");
            assertThat(EVENTS).isEmpty();

            assertThat(post("operator", RUN)).startsWith("200").contains("has started");
            assertThat(EVENTS.take()).isEqualTo("began on scheduling-1");
            assertThat(post("operator", RUN)).startsWith("409").contains("already running");
            assertThat(get("viewer", "/fencing?job=daily-bonus")).contains("RUNNING");
            assertThat(post("operator", STOP)).startsWith("200").contains("commits nothing more");
            assertThat(EVENTS.take()).isEqualTo("ended");

            String reason = "it's \\\"50%\\\";\\n-- <b>{0}</b>";
            assertThat(post("operator", "{\"action\":\"pause\",\"job\":\"daily-bonus\",\"reason\":\"" + reason
                            + "\",\"until\":\"2037-01-01T00:00:00+01:00\"}"))
                    .startsWith("200");
            assertThat(get("viewer", "/fencing")).contains("PAUSED", "2036-12-31T2", "it's \\\"50%\\\";", "<b>{0}</b>");
            assertThat(post("operator", RUN)).startsWith("409").contains("paused");
            assertThat(post("operator", "{\"action\":\"unpause\",\"job\":\"daily-bonus\"}")).startsWith("200");
            assertThat(log).allMatch(line -> line.startsWith("operator asked to") && !line.contains("\n"));
            assertThat(log).anyMatch(line -> line.contains("<b>{0}</b>"));

            application.getBean(JdbcTemplate.class).update("""
                    INSERT INTO fencing_lease (id, status, run_at, lease_epoch)
                    SELECT CONCAT('refund-', 10000 + X), 'done', NOW(), 1 FROM SYSTEM_RANGE(1, 150)
                    UNION SELECT 'removed', 'failed', NOW(), 1 UNION SELECT 'tidy', 'done', NOW(), 1""");
            assertThat(get("viewer", "/fencing"))
                    .contains("\"names\":150", "\"unfinishedWithoutJob\":[{\"job\":\"removed\"")
                    .doesNotContain("refund-10001");
            String refunds = "/fencing?job=refund-%23%7B%23id%7D";
            assertThat(get("viewer", refunds)).contains("refund-10001", "\"after\":\"refund-10100\"");
            assertThat(get("viewer", refunds + "&after=refund-10100"))
                    .contains("refund-10150")
                    .doesNotContain("refund-10100", "tidy", "\"after\"");
            assertThat(get("viewer", "/fencing?job=removed")).startsWith("404");
        } finally {
            logger.setFilter(null);
        }
    }

    @Test
    void itCanBeSwitchedOff() throws Exception {
        for (String off : List.of("endpoint.fencing.enabled", "endpoints.enabled-by-default")) {
            try (var application = start(EXPOSED, "management." + off + "=false")) {
                assertThat(get("operator", "/fencing")).startsWith("404");
            }
        }
    }

    @Test
    void theManualsSecurityOpensOnlyThisEndpointAndOnlyForJson() throws Exception {
        String user = "spring.security.user.";
        try (var application = start(
                Documented.class, EXPOSED, GRANTED, user + "name=operator", user + "password=secret", user + "roles=OPERATOR")) {
            assertThat(post("operator", STOP)).startsWith("200");
            assertThat(post("", STOP)).startsWith("401");
            assertThat(get("", "/configprops")).matches("(?s)(401|302).*");
            HttpRequest.Builder withoutJson = HttpRequest.newBuilder(URI.create(root + "/fencing?action=stop&job=daily-bonus"))
                    .POST(HttpRequest.BodyPublishers.noBody());
            assertThat(send("operator", withoutJson)).matches("(?s)(40[13]|302).*");
        }
    }

    @EnableAutoConfiguration
    @Import(OperatorSecurity.class)
    static class Documented {}

    private ConfigurableApplicationContext start(String... properties) {
        return start(Application.class, properties);
    }

    private ConfigurableApplicationContext start(Class<?> configuration, String... properties) {
        ConfigurableApplicationContext application = new SpringApplicationBuilder(configuration, Jobs.class)
                .properties("server.port=0", "server.address=127.0.0.1", "fencing.test.allow-fixtures=true")
                .properties(properties)
                .run();
        root = "http://127.0.0.1:" + application.getEnvironment().getProperty("local.server.port") + "/actuator";
        return application;
    }

    private String get(String user, String path) throws Exception {
        return send(user, HttpRequest.newBuilder(URI.create(root + path)));
    }

    private String post(String user, String json) throws Exception {
        return send(
                user,
                HttpRequest.newBuilder(URI.create(root + "/fencing"))
                        .header("Content-Type", "application/json")
                        .POST(HttpRequest.BodyPublishers.ofString(json)));
    }

    private String send(String user, HttpRequest.Builder request) throws Exception {
        if (!user.isEmpty()) {
            byte[] credentials = (user + ":secret").getBytes(StandardCharsets.UTF_8);
            request.header("Authorization", "Basic " + Base64.getEncoder().encodeToString(credentials));
        }
        HttpResponse<String> response = http.send(request.build(), HttpResponse.BodyHandlers.ofString());
        return response.statusCode() + " " + response.body();
    }

    @EnableScheduling
    @EnableAutoConfiguration
    static class Application {

        @Bean
        SecurityFilterChain security(HttpSecurity http) throws Exception {
            return http.authorizeHttpRequests(requests -> requests.requestMatchers("/error")
                            .permitAll()
                            .requestMatchers(HttpMethod.POST, "/actuator/fencing")
                            .hasRole("OPERATOR")
                            .anyRequest()
                            .authenticated())
                    .csrf(csrf -> csrf.ignoringRequestMatchers("/actuator/fencing"))
                    .httpBasic(Customizer.withDefaults())
                    .build();
        }

        @Bean
        InMemoryUserDetailsManager users() {
            return new InMemoryUserDetailsManager(
                    User.withUsername("operator").password("{noop}secret").roles("OPERATOR").build(),
                    User.withUsername("viewer").password("{noop}secret").roles("VIEWER").build());
        }
    }

    static class Jobs {

        @Scheduled(cron = "0 0 0 29 2 MON")
        @FencedJob(
                value = "daily-bonus",
                transactions = FencedJob.Transactions.EACH,
                lease = "3s",
                resume = FencedJob.Resume.AFTER_CRASH)
        public void pay() throws InterruptedException {
            EVENTS.add("began on " + Thread.currentThread().getName());
            try {
                while (true) {
                    CurrentJob.stopIfShuttingDown();
                    Thread.sleep(20);
                }
            } finally {
                EVENTS.add("ended");
            }
        }

        @FencedJob(value = "refund-#{#id}", ifTaken = FencedJob.IfTaken.WAIT, transactions = FencedJob.Transactions.ONE)
        public void refund(long id) {
            EVENTS.add("refund");
        }
    }
}
