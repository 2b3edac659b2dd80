package dev.fencing.runtime.boot;

import dev.fencing.runtime.spring.FencedJobPostProcessor;
import dev.fencing.runtime.spring.FencedJobs;
import java.util.Collections;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.BeanFactoryUtils;
import org.springframework.beans.factory.annotation.AnnotatedBeanDefinition;
import org.springframework.beans.factory.support.BeanDefinitionRegistry;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.context.properties.bind.BindHandler;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.bind.handler.NoUnboundElementsBindHandler;
import org.springframework.boot.context.properties.source.UnboundElementsSourceFilter;
import org.springframework.context.annotation.ClassPathScanningCandidateComponentProvider;
import org.springframework.context.annotation.ComponentScan;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.core.annotation.MergedAnnotation;
import org.springframework.core.env.Environment;
import org.springframework.core.io.ResourceLoader;
import org.springframework.core.log.LogAccessor;
import org.springframework.core.type.AnnotationMetadata;
import org.springframework.core.type.filter.AssignableTypeFilter;
import org.springframework.util.ClassUtils;

/** Searches the application's packages for a Quartz job with {@code @FencedJob}, which need not be a bean. */
final class QuartzJobScan {

    /** The name of a bean that records a match. Unlike a condition's outcome, it survives ahead-of-time processing. */
    static final String MARKER = "fencingQuartzJobScan";

    private static final String JOB = "org.quartz.Job";

    static boolean needsRuntime(ConditionContext context) {
        if (context.getRegistry().containsBeanDefinition(MARKER)) {
            return true;
        }
        // An application with its own FencedJobs has configured the runtime itself.
        if (!hasQuartz(context.getClassLoader())
                || BeanFactoryUtils.beanNamesForTypeIncludingAncestors(
                                        Objects.requireNonNull(context.getBeanFactory()), FencedJobs.class, true, false)
                                .length
                        > 0) {
            return false;
        }
        try {
            if (jobs(context.getRegistry(), context.getEnvironment(), context.getResourceLoader())
                    .findAny()
                    .isEmpty()) {
                return false;
            }
            // The application has not asked for the runtime, so a wrong property must not stop it.
            Binder.get(context.getEnvironment())
                    .bind(
                            "fencing.runtime",
                            Bindable.of(FencingProperties.class),
                            new NoUnboundElementsBindHandler(BindHandler.DEFAULT, new UnboundElementsSourceFilter()));
        } catch (RuntimeException | LinkageError e) {
            new LogAccessor(QuartzJobScan.class)
                    .warn(e, "Fencing's runtime stays off, so a Quartz job with @FencedJob would throw.");
            return false;
        }
        context.getRegistry().registerBeanDefinition(MARKER, new RootBeanDefinition(QuartzJobScan.class));
        return true;
    }

    static boolean hasQuartz(@Nullable ClassLoader loader) {
        return ClassUtils.isPresent(JOB, loader);
    }

    static Stream<Class<?>> jobs(BeanDefinitionRegistry registry, Environment environment, ResourceLoader resources) {
        ClassLoader loader = resources.getClassLoader();
        var scanner = new ClassPathScanningCandidateComponentProvider(false, environment);
        scanner.setResourceLoader(resources);
        scanner.addIncludeFilter(new AssignableTypeFilter(ClassUtils.resolveClassName(JOB, loader)));
        return packages(registry).stream()
                .flatMap(root -> scanner.findCandidateComponents(root).stream())
                .flatMap(job -> ifFenced(Objects.requireNonNull(job.getBeanClassName()), loader).stream());
    }

    /** A retired job may need a library that is gone, which must not hide the jobs after it. */
    private static Optional<Class<?>> ifFenced(String name, @Nullable ClassLoader loader) {
        try {
            Class<?> job = ClassUtils.forName(name, loader);
            return FencedJobPostProcessor.appliesTo(job) ? Optional.of(job) : Optional.empty();
        } catch (ClassNotFoundException | RuntimeException | LinkageError e) {
            new LogAccessor(QuartzJobScan.class).warn(e, "The Quartz job " + name + " cannot be checked.");
            return Optional.empty();
        }
    }

    /** Asking {@code AutoConfigurationPackages} would create that bean before all packages are registered. */
    private static Set<String> packages(BeanDefinitionRegistry registry) {
        Set<String> packages = new TreeSet<>();
        for (String name : registry.getBeanDefinitionNames()) {
            if (!(registry.getBeanDefinition(name) instanceof AnnotatedBeanDefinition bean)) {
                continue;
            }
            AnnotationMetadata type = bean.getMetadata();
            MergedAnnotation<ComponentScan> scan = type.getAnnotations().get(ComponentScan.class);
            if (scan.isPresent() || type.isAnnotated(EnableAutoConfiguration.class.getName())) {
                packages.add(ClassUtils.getPackageName(type.getClassName()));
            }
            if (scan.isPresent()) {
                Collections.addAll(packages, scan.getStringArray("basePackages"));
                for (String member : scan.getStringArray("basePackageClasses")) {
                    packages.add(ClassUtils.getPackageName(member));
                }
            }
        }
        return packages;
    }
}
