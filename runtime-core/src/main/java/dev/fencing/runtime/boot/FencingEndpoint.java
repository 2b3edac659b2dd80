package dev.fencing.runtime.boot;

import dev.fencing.runtime.JobId;
import dev.fencing.runtime.internal.job.DeclaredJobs;
import dev.fencing.runtime.internal.job.JobRunner;
import dev.fencing.runtime.internal.operations.JobOperations;
import dev.fencing.runtime.internal.operations.JobStatus;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.security.Principal;
import java.sql.SQLDataException;
import java.sql.SQLException;
import java.time.DateTimeException;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.springframework.boot.actuate.endpoint.SecurityContext;
import org.springframework.boot.actuate.endpoint.annotation.Endpoint;
import org.springframework.boot.actuate.endpoint.annotation.ReadOperation;
import org.springframework.boot.actuate.endpoint.annotation.WriteOperation;
import org.springframework.boot.actuate.endpoint.web.WebEndpointResponse;
import org.springframework.lang.Nullable;

/**
 * Shows the application's jobs. Optional parameters have Spring's own {@code Nullable}, which every supported version
 * of Boot recognises.
 */
@Endpoint(id = "fencing")
class FencingEndpoint {

    private static final int PAGE = 100;
    private static final int MAX_COUNT = 10_000;

    final JobOperations operations;
    final JobRunner<?> runner;

    FencingEndpoint(JobOperations operations, JobRunner<?> runner) {
        this.operations = operations;
        this.runner = runner;
    }

    /** Lists all jobs, or with {@code job}, one name or a page of the names of a job that has many. */
    @ReadOperation
    public WebEndpointResponse<Map<String, Object>> list(@Nullable String job, @Nullable String after)
            throws SQLException {
        DeclaredJobs declared = runner.declared();
        if (job == null) {
            return new WebEndpointResponse<>(overview(declared));
        }
        Optional<DeclaredJobs.Job> family = declared.families().stream()
                .filter(each -> each.template().equals(job))
                .findFirst();
        if (family.isPresent()) {
            List<String> page = namesOf(family.get(), after, PAGE);
            Map<String, Object> body = new LinkedHashMap<>(Map.of("jobs", describe(page)));
            if (page.size() == PAGE) {
                body.put("after", page.get(PAGE - 1));
            }
            return new WebEndpointResponse<>(body);
        }
        return declared.named(JobId.of(job)).isEmpty()
                ? unknown()
                : new WebEndpointResponse<>(Map.of("jobs", describe(List.of(job))));
    }

    private Map<String, Object> overview(DeclaredJobs declared) throws SQLException {
        List<String> names = new ArrayList<>(declared.constantNames());
        List<String> others = new ArrayList<>();
        for (String open : operations.openNames(PAGE)) {
            if (!names.contains(open)) {
                (declared.named(JobId.of(open)).isEmpty() ? others : names).add(open);
            }
        }
        List<Map<String, Object>> families = new ArrayList<>();
        for (DeclaredJobs.Job family : declared.families()) {
            int count = namesOf(family, null, MAX_COUNT).size();
            families.add(Map.of("job", family.template(), count < MAX_COUNT ? "names" : "namesAtLeast", count));
        }
        Map<String, Object> body = new LinkedHashMap<>();
        body.put("jobs", describe(names));
        body.put("jobsWithManyNames", families);
        body.put("unfinishedWithoutJob", describe(others));
        return body;
    }

    /** The names of one job lie together, after the text with which they all begin. */
    private List<String> namesOf(DeclaredJobs.Job family, @Nullable String after, int limit) throws SQLException {
        List<String> found = new ArrayList<>();
        List<String> batch = List.of(Objects.requireNonNullElse(after, family.prefix()));
        for (int round = 0; round < 3 && found.size() < limit && !batch.isEmpty(); round++) {
            batch = operations.names(batch.get(batch.size() - 1), limit);
            batch.stream().filter(family.mayHaveName()).forEach(found::add);
        }
        return found.subList(0, Math.min(limit, found.size()));
    }

    private List<Map<String, String>> describe(List<String> names) throws SQLException {
        List<Map<String, String>> all = new ArrayList<>();
        for (JobStatus status : operations.status(names)) {
            Map<String, String> entry = new LinkedHashMap<>();
            entry.put("job", status.name());
            entry.put("state", status.state().name());
            entry.put("description", status.description());
            all.add(entry);
        }
        return all;
    }

    static WebEndpointResponse<Map<String, Object>> unknown() {
        return answer(WebEndpointResponse.STATUS_NOT_FOUND, "This application has no job with that name.");
    }

    static WebEndpointResponse<Map<String, Object>> answer(int status, String message) {
        return new WebEndpointResponse<>(Map.of("message", message), status);
    }

    /** Also acts on the jobs. Boot before 3.4 cannot restrict an endpoint, so without a grant this is not a bean. */
    @Endpoint(id = "fencing")
    static final class WithActions extends FencingEndpoint {

        private static final Logger LOGGER = System.getLogger(FencingEndpoint.class.getName());
        private static final int CONFLICT = 409;

        private final BooleanSupplier hasTenants;

        WithActions(JobOperations operations, JobRunner<?> runner, BooleanSupplier hasTenants) {
            super(operations, runner);
            this.hasTenants = hasTenants;
        }

        @WriteOperation
        public WebEndpointResponse<Map<String, Object>> act(
                SecurityContext security,
                String action,
                String job,
                @Nullable String reason,
                @Nullable String until,
                @Nullable Boolean stop) {
            Principal principal = security.getPrincipal();
            String request = (principal == null ? "An anonymous caller" : printable(principal.getName())) + " asked to "
                    + printable(action) + " the job " + printable(job)
                    + (reason == null ? "" : ", with the reason: " + printable(reason)) + ".";
            LOGGER.log(Level.INFO, request);
            WebEndpointResponse<Map<String, Object>> response;
            try {
                response = runner.declared().named(JobId.of(job)).isEmpty()
                        ? unknown()
                        : perform(action, job, Objects.requireNonNullElse(reason, ""), until, stop != null && stop);
            } catch (IllegalArgumentException | DateTimeException | SQLDataException invalid) {
                response = answer(WebEndpointResponse.STATUS_BAD_REQUEST, String.valueOf(invalid.getMessage()));
            } catch (SQLException failure) {
                LOGGER.log(Level.WARNING, request + " The database did not answer, or refused.", failure);
                response = answer(
                        WebEndpointResponse.STATUS_SERVICE_UNAVAILABLE,
                        "The lease table could not be reached, and the action may be incomplete. Repeat it, or use the goal fencing:jobs, which needs no connection of this application.");
            }
            LOGGER.log(
                    Level.INFO,
                    request + " "
                            + printable(String.valueOf(
                                    Objects.requireNonNull(response.getBody()).get("message"))));
            return response;
        }

        private WebEndpointResponse<Map<String, Object>> perform(
                String action, String job, String reason, @Nullable String until, boolean stops) throws SQLException {
            if (!action.equals("pause") && (until != null || (stops && !action.equals("stop")))) {
                throw new IllegalArgumentException("The fields until and stop belong to the action pause.");
            }
            if (List.of("stop", "pause", "unpause").contains(action) && hasTenants.getAsBoolean()) {
                return answer(
                        CONFLICT,
                        "Nothing has been changed. This application routes its jobs to tenants, whose lease tables the endpoint does not reach. Use the goal fencing:jobs with the URL of each tenant.");
            }
            JobOperations.Result result = switch (action) {
                case "stop" -> operations.stop(job);
                case "pause" ->
                    operations.pause(
                            job,
                            reason,
                            Optional.ofNullable(until)
                                    .map(OffsetDateTime::parse)
                                    .map(OffsetDateTime::toInstant),
                            stops);
                case "unpause" -> operations.endPause(job);
                case "run" -> operations.run(job);
                default -> throw new IllegalArgumentException("The action must be stop, pause, unpause or run.");
            };
            return answer(result.isDone() ? WebEndpointResponse.STATUS_OK : CONFLICT, result.message());
        }

        /** Half of a surrogate pair is no valid id, but must still reach the log. */
        private static String printable(String text) {
            return JobId.of(text.replaceAll("\\p{Cs}", "?")).printable();
        }
    }
}
