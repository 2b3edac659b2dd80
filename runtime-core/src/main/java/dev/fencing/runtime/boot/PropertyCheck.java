package dev.fencing.runtime.boot;

import dev.fencing.runtime.internal.job.Durations;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.bind.AbstractBindHandler;
import org.springframework.boot.context.properties.bind.BindContext;
import org.springframework.boot.context.properties.bind.BindHandler;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.UnboundConfigurationPropertiesException;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;

/** Reports the mistakes in {@link FencingProperties} that can be seen only while Boot binds them. */
final class PropertyCheck extends AbstractBindHandler {

    private static final ConfigurationPropertyName PREFIX = ConfigurationPropertyName.of("fencing.runtime");

    PropertyCheck(BindHandler parent) {
        super(parent);
    }

    /** Boot would read a duration without a unit as milliseconds. */
    @Override
    public @Nullable Object onSuccess(
            ConfigurationPropertyName name, Bindable<?> target, BindContext context, Object result) {
        if (result instanceof Duration && PREFIX.isAncestorOf(name)) {
            String value =
                    context.getBinder().bind(name, Bindable.of(String.class)).get();
            Durations.requireUnit(name.toString(), value, unit -> name + "=" + value + unit);
        }
        return super.onSuccess(name, target, context, result);
    }

    /** Boot's own report of an unknown property shows its value, which may be a password. */
    @Override
    public @Nullable Object onFailure(
            ConfigurationPropertyName name, Bindable<?> target, BindContext context, Exception error) throws Exception {
        if (error instanceof UnboundConfigurationPropertiesException unknown && name.equals(PREFIX)) {
            throw new IllegalArgumentException("Fencing has no properties "
                    + unknown.getUnboundProperties().stream()
                            .map(property -> property.getName())
                            .toList() + ". Correct their names.");
        }
        return super.onFailure(name, target, context, error);
    }
}
