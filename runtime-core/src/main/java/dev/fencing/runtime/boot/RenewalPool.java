package dev.fencing.runtime.boot;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.BeanWrapper;
import org.springframework.beans.BeanWrapperImpl;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.boot.jdbc.DataSourceBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.Environment;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;
import org.springframework.util.StringUtils;

/**
 * The small pool that {@code fencing.runtime.renewal-url} asks for, if any. It is not a {@code DataSource} bean,
 * because Boot would then no longer configure the application's own.
 */
record RenewalPool(Optional<DataSource> pool) implements DisposableBean {

    /** The settings, under the names that HikariCP, Tomcat's pool and DBCP give them. */
    private static final Map<String, Object> SETTINGS = Map.of(
            "poolName", "fencing-renewals",
            "maximumPoolSize", 3,
            "minimumIdle", 1,
            "maxActive", 3,
            "maxTotal", 3,
            "maxIdle", 3,
            "minIdle", 1,
            "initialSize", 1,
            "testOnBorrow", true);

    /** The interface has moved in Boot 4. */
    private static final List<String> DETAILS = List.of(
            "org.springframework.boot.autoconfigure.jdbc.JdbcConnectionDetails",
            "org.springframework.boot.jdbc.autoconfigure.JdbcConnectionDetails");

    static RenewalPool of(FencingProperties properties, ConfigurableApplicationContext context) {
        String url = properties.renewalUrl();
        if (url == null || url.isBlank()) {
            return new RenewalPool(Optional.empty());
        }
        if (!url.startsWith("jdbc:")) {
            throw new IllegalArgumentException("fencing.runtime.renewal-url must begin with jdbc:.");
        }
        DataSource pool = DataSourceBuilder.create()
                .url(url)
                .username(orInherited(properties.renewalUsername(), "username", context))
                .password(orInherited(properties.renewalPassword(), "password", context))
                .build();
        BeanWrapper settings = new BeanWrapperImpl(pool);
        SETTINGS.forEach((name, value) -> {
            if (settings.isWritableProperty(name)) {
                settings.setPropertyValue(name, value);
            }
        });
        return new RenewalPool(Optional.of(pool));
    }

    @Override
    public void destroy() throws Exception {
        if (pool.orElse(null) instanceof AutoCloseable closeable) {
            closeable.close();
        } else if (pool.isPresent()) {
            // Tomcat's pool has this method without the interface.
            pool.get().getClass().getMethod("close").invoke(pool.get());
        }
    }

    private static @Nullable String orInherited(
            @Nullable String value, String name, ConfigurableApplicationContext context) {
        Environment environment = context.getEnvironment();
        return Optional.ofNullable(value)
                .or(() -> Optional.ofNullable(environment.getProperty("spring.datasource.hikari." + name)))
                .or(() -> fromDetails(name, context))
                .orElseGet(() -> environment.getProperty("spring.datasource." + name));
    }

    private static Optional<String> fromDetails(String name, ConfigurableApplicationContext context) {
        return DETAILS.stream()
                .filter(type -> ClassUtils.isPresent(type, context.getClassLoader()))
                .map(type -> ClassUtils.resolveClassName(type, context.getClassLoader()))
                .flatMap(type -> Stream.ofNullable(context.getBeanProvider(type).getIfUnique())
                        .map(details -> (String) ReflectionUtils.invokeMethod(
                                ClassUtils.getMethod(type, "get" + StringUtils.capitalize(name)), details)))
                .filter(Objects::nonNull)
                .findFirst();
    }
}
