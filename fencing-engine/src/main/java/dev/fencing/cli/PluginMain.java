package dev.fencing.cli;

import dev.fencing.process.RequestServer;
import java.io.IOException;
import java.util.List;
import java.util.Properties;

/** The entry point of the processes that the Gradle and Maven plugins start. */
public final class PluginMain {

    /** The argument for a process that stays for a whole build, because Maven asks in each module's turn. */
    public static final String SERVE = "serve";

    private PluginMain() {}

    /** Reads the requests from standard input, so that no option of the build is visible in the arguments. */
    public static void main(String[] arguments) throws IOException, InterruptedException {
        if (List.of(arguments).contains(SERVE)) {
            RequestServer.serve();
        } else {
            Properties request = new Properties();
            request.load(System.in);
            Main.runAndExit(Main.FINDINGS_OF_CHILD, () -> GradleCommand.run(request, Terminal.ofSystem()));
        }
    }
}
