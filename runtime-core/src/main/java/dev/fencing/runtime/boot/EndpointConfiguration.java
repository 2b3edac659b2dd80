package dev.fencing.runtime.boot;

import dev.fencing.runtime.JobAccess;
import dev.fencing.runtime.LeaseKeeper;
import dev.fencing.runtime.internal.operations.JobOperations;
import java.util.Set;
import javax.sql.DataSource;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.boot.actuate.endpoint.OperationType;
import org.springframework.boot.actuate.endpoint.invoke.OperationInvokerAdvisor;
import org.springframework.boot.actuate.endpoint.web.WebEndpointResponse;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Condition;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.env.Environment;
import org.springframework.core.type.AnnotatedTypeMetadata;
import org.springframework.util.ClassUtils;

/** The Actuator endpoint {@code fencing}. It is read-only unless its own property grants more. */
@Configuration(proxyBeanMethods = false)
@ConditionalOnClass(name = "org.springframework.boot.actuate.endpoint.annotation.Endpoint")
final class EndpointConfiguration {

    private static final Set<String> FIELDS = Set.of("action", "job", "reason", "until", "stop", "_csrf");

    @Bean
    @Conditional(IsEnabled.class)
    FencingEndpoint fencingEndpoint(
            @Qualifier("fencingLeaseKeeper") LeaseKeeper keeper,
            Environment environment,
            ObjectProvider<DataSource> pools) {
        String access = environment.getProperty("management.endpoint.fencing.access", "read-only");
        return access.equalsIgnoreCase("unrestricted")
                ? new FencingEndpoint.WithActions(
                        JobOperations.of(keeper),
                        JobAccess.runner(keeper),
                        TenantTables.exist(keeper, pools.getIfUnique()))
                : new FencingEndpoint(JobOperations.of(keeper), JobAccess.runner(keeper));
    }

    /** Actuator drops the fields that an operation does not declare, so a misspelt option would be ignored. */
    @Bean
    static OperationInvokerAdvisor fencingUnknownFields() {
        return (endpoint, type, parameters, invoker) ->
                !endpoint.toString().equals("fencing") || type != OperationType.WRITE
                        ? invoker
                        : call -> FIELDS.containsAll(call.getArguments().keySet())
                                ? invoker.invoke(call)
                                : FencingEndpoint.answer(
                                        WebEndpointResponse.STATUS_BAD_REQUEST,
                                        "The request has an unknown field. Use only action, job, reason, until and stop.");
    }

    /** From 3.4, Boot itself removes the operations of an endpoint that is switched off. */
    static final class IsEnabled implements Condition {
        @Override
        public boolean matches(ConditionContext context, AnnotatedTypeMetadata metadata) {
            Environment settings = context.getEnvironment();
            return ClassUtils.isPresent("org.springframework.boot.actuate.endpoint.Access", context.getClassLoader())
                    || settings.getProperty(
                            "management.endpoint.fencing.enabled",
                            Boolean.class,
                            settings.getProperty("management.endpoints.enabled-by-default", Boolean.class, true));
        }
    }
}
