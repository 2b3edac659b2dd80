package dev.fencing.maven;

import dev.fencing.run.config.ConfigurationException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.maven.execution.MavenSession;
import org.apache.maven.model.ConfigurationContainer;
import org.apache.maven.model.Plugin;
import org.apache.maven.model.PluginExecution;
import org.apache.maven.plugin.MavenPluginManager;
import org.apache.maven.plugin.Mojo;
import org.apache.maven.plugin.MojoExecution;
import org.apache.maven.plugin.PluginConfigurationException;
import org.apache.maven.plugin.PluginContainerException;
import org.apache.maven.plugin.descriptor.Parameter;
import org.apache.maven.project.MavenProject;
import org.codehaus.plexus.configuration.PlexusConfiguration;
import org.codehaus.plexus.util.xml.Xpp3Dom;

/**
 * Configures the running goal for the other modules of the build, as Maven would configure it there. Maven runs a goal
 * from the command line only in the top module, and one in the life cycle before later modules have had their turn.
 */
record ModuleGoals(MavenPluginManager plugins, MavenSession session, MojoExecution execution) {

    boolean isFromCommandLine() {
        return execution.getSource() == MojoExecution.Source.CLI;
    }

    /** Whether the goal runs in a module, if that is selected and does not skip it. */
    boolean runsIn(MavenProject module) {
        Plugin plugin = module.getPlugin(ModulePom.PLUGIN);
        // Another release would not report what this one leaves to the module.
        boolean isThisRelease = plugin != null
                && (plugin.getVersion() == null || plugin.getVersion().equals(execution.getVersion()));
        return isFromCommandLine() || (isThisRelease && counterpart(module).isPresent());
    }

    /** Whether the life cycle of a module runs a check at all. */
    static boolean isBoundIn(MavenProject module) {
        return executions(module)
                .anyMatch(each ->
                        each.getGoals().contains("check") || each.getGoals().contains("report"));
    }

    /** Returns the goal with a module's options. It is created in this class loader, whichever the module uses. */
    Mojo in(MavenProject module) {
        MavenSession own = session.clone();
        own.setCurrentProject(module);
        MojoExecution there =
                new MojoExecution(execution.getMojoDescriptor(), execution.getExecutionId(), execution.getSource());
        there.setLifecyclePhase(execution.getLifecyclePhase());
        there.setConfiguration(withDefaults(options(module)));
        try {
            Mojo goal = plugins.getConfiguredMojo(Mojo.class, own, there);
            plugins.releaseMojo(goal, there);
            return goal;
        } catch (PluginConfigurationException | PluginContainerException wrong) {
            throw new ConfigurationException("The plugin's configuration in the module " + module.getArtifactId()
                    + " is invalid: " + wrong.getMessage());
        }
    }

    /** Returns the execution of a module that runs this goal in the same phase, preferably under the same id. */
    private Optional<PluginExecution> counterpart(MavenProject module) {
        String usual = execution.getMojoDescriptor().getPhase();
        List<PluginExecution> same = executions(module)
                .filter(each -> each.getGoals().contains(execution.getGoal())
                        && Optional.ofNullable(each.getPhase())
                                .or(() -> Optional.ofNullable(usual))
                                .equals(Optional.ofNullable(execution.getLifecyclePhase())))
                .toList();
        return withThisId(same.stream()).or(() -> same.stream().findFirst());
    }

    private Optional<PluginExecution> withThisId(Stream<PluginExecution> executions) {
        return executions
                .filter(each -> each.getId().equals(execution.getExecutionId()))
                .findFirst();
    }

    private static Stream<PluginExecution> executions(MavenProject module) {
        return Stream.ofNullable(module.getPlugin(ModulePom.PLUGIN))
                .flatMap(plugin -> plugin.getExecutions().stream())
                .filter(each -> !"none".equals(each.getPhase()));
    }

    /** In an effective POM, an execution's configuration includes the plugin's. */
    private Xpp3Dom options(MavenProject module) {
        Optional<Plugin> plugin = new ModulePom(module).plugin();
        Optional<PluginExecution> own = isFromCommandLine()
                ? withThisId(plugin.stream().flatMap(each -> each.getExecutions().stream()))
                : counterpart(module);
        return own.<ConfigurationContainer>map(each -> each)
                .or(() -> plugin)
                .map(each -> (Xpp3Dom) each.getConfiguration())
                .orElseGet(() -> new Xpp3Dom("configuration"));
    }

    /** Gives each parameter its property and its default, which apply unless the POM has a value. */
    private Xpp3Dom withDefaults(Xpp3Dom options) {
        Xpp3Dom all = new Xpp3Dom("configuration");
        PlexusConfiguration described = execution.getMojoDescriptor().getMojoConfiguration();
        for (Parameter parameter : execution.getMojoDescriptor().getParameters()) {
            PlexusConfiguration usual = described.getChild(parameter.getName(), false);
            Xpp3Dom defaults = new Xpp3Dom(parameter.getName());
            if (usual != null) {
                defaults.setValue(usual.getValue(null));
                Optional.ofNullable(usual.getAttribute("default-value", null))
                        .ifPresent(value -> defaults.setAttribute("default-value", value));
            }
            Xpp3Dom given = options.getChild(parameter.getName());
            all.addChild(given == null ? defaults : Xpp3Dom.mergeXpp3Dom(new Xpp3Dom(given), defaults, true));
        }
        return all;
    }
}
