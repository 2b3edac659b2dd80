package dev.fencing.java.libraries;

import dev.fencing.java.libraries.Operation.IgnoresSql;
import dev.fencing.java.libraries.Operation.Logs;
import java.util.Set;

/** Methods that take strings and never execute them: loggers, metrics, traces, print streams and comparisons. */
public final class NonSqlMethods {

    private static final Set<String> LOGGERS = Set.of("log", "logger", "LOG", "LOGGER");
    private static final Set<String> LEVELS = Set.of(
            "trace", "debug", "info", "warn", "error", "fatal", "fine", "finer", "finest", "warning", "severe", "log");

    static final Library LIBRARY = Library.named("NonSqlMethods")
            .types(
                    "java.util.logging.Logger",
                    "java.lang.System.Logger",
                    "org.slf4j.Logger",
                    "org.slf4j.spi.LoggingEventBuilder",
                    "io.github.oshai.kotlinlogging.KLogger",
                    "mu.KLogger",
                    "org.apache.logging.log4j.Logger",
                    "org.apache.logging.log4j.LogBuilder",
                    "org.apache.commons.logging.Log",
                    "org.apache.log4j.Logger",
                    "org.apache.log4j.Category",
                    "org.jboss.logging.Logger",
                    "org.jboss.logging.BasicLogger",
                    "com.google.common.flogger.FluentLogger",
                    "com.google.common.flogger.LoggingApi",
                    "org.apache.maven.plugin.logging.Log",
                    "java.io.PrintStream",
                    "java.io.PrintWriter",
                    "java.io.Console",
                    "org.slf4j.MDC",
                    "org.apache.logging.log4j.ThreadContext",
                    "io.micrometer.core.instrument.MeterRegistry",
                    "io.micrometer.core.instrument.Metrics",
                    "io.micrometer.core.instrument.Counter",
                    "io.micrometer.core.instrument.Counter.Builder",
                    "io.micrometer.core.instrument.Timer",
                    "io.micrometer.core.instrument.Timer.Builder",
                    "io.micrometer.core.instrument.Gauge",
                    "io.micrometer.core.instrument.Tag",
                    "io.micrometer.core.instrument.Tags",
                    "io.micrometer.common.KeyValue",
                    "io.micrometer.common.KeyValues",
                    "io.micrometer.observation.Observation",
                    "com.codahale.metrics.MetricRegistry",
                    "io.opentelemetry.api.trace.Tracer",
                    "io.opentelemetry.api.trace.Span",
                    "io.opentelemetry.api.trace.SpanBuilder",
                    "io.opentelemetry.api.common.Attributes",
                    "io.opentelemetry.api.common.AttributesBuilder",
                    "io.opentracing.Span",
                    "javax.swing.JLabel",
                    "javax.swing.AbstractAction",
                    "javax.swing.JButton",
                    "javax.swing.JCheckBox",
                    "javax.swing.JMenu",
                    "javax.swing.JMenuItem",
                    "javax.swing.JOptionPane")
            .method(new Logs(), "*")
            .types("com.google.common.base.Preconditions", "org.springframework.util.Assert")
            .method(new IgnoresSql(), "*")
            .types("org.springframework.util.CollectionUtils", "org.springframework.util.ObjectUtils")
            .method(new IgnoresSql(), "isEmpty")
            .types("java.util.Objects")
            .method(new IgnoresSql(), "equals", "hash", "hashCode")
            .types("java.lang.System")
            .method(new IgnoresSql(), "getProperty", "getenv")
            .build();

    private NonSqlMethods() {}

    /** Recognises a logger whose type is unknown, such as a generated field. */
    public static boolean isLoggerCall(String receiver, String method) {
        return LOGGERS.contains(receiver) && LEVELS.contains(method);
    }
}
