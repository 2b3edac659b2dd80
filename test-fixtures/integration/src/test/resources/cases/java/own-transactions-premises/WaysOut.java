package shop;

import io.micrometer.observation.Observation;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.Reader;
import java.util.List;
import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.core.RowCallbackHandler;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.util.StreamUtils;

/** Each way in which the code can leave before its last check counts. */
class WaysOut {
    static class Skipped extends RuntimeException {}

    static class WrongClosesReader extends Worker {
        @Transactional public void run(Job job, Reader reader) throws IOException {
            try (reader) {
                // expect: UnfencedWrite
                jdbc.update(Queue.BILL, job.amount(), job.id());
            }
            queue.lock(job);
        }
    }

    static class ClosesReaderAndRollsBack extends Worker {
        @Transactional(rollbackFor = IOException.class) public void run(Job job, Reader reader) throws IOException {
            try (reader) {
                jdbc.update(Queue.BILL, job.amount(), job.id());
            }
            queue.lock(job);
        }
    }

    static class WrongFlushesStream extends Worker {
        @Transactional public void run(Job job, OutputStream out) throws IOException {
            // expect: UnfencedWrite
            jdbc.update(Queue.BILL, job.amount(), job.id());
            out.flush();
            queue.lock(job);
        }
    }

    static class WrongDrainsStream extends Worker {
        @Transactional public void run(Job job, InputStream in) throws IOException {
            // expect: UnfencedWrite
            jdbc.update(Queue.BILL, job.amount(), job.id());
            StreamUtils.drain(in);
            queue.lock(job);
        }
    }

    static class WrongNamesCharset extends Worker {
        @Transactional public void run(Job job, String text) throws IOException {
            // expect: UnfencedWrite
            jdbc.update(Queue.BILL, job.amount(), job.id());
            text.getBytes("unknown");
            queue.lock(job);
        }
    }

    static class UsesStringBeforeCheck extends Worker {
        @Transactional public void run(Job job, String text) throws IOException {
            jdbc.update(Queue.BILL, job.amount(), job.id());
            text.strip();
            queue.lock(job);
        }
    }

    static class WrongHandlerThrows extends Worker {
        RowCallbackHandler handler;

        @Transactional public void run(Job job) {
            try {
                // expect: UnfencedWrite
                jdbc.update(Queue.BILL, job.amount(), job.id());
                jdbc.query("SELECT 1", handler);
                queue.lock(job);
            } catch (Skipped e) {
                return;
            }
        }
    }

    static class WrongIteratorThrows extends Worker {
        Iterable<Long> lines;

        @Transactional public void run(Job job) {
            try {
                // expect: UnfencedWrite
                jdbc.update(Queue.BILL, job.amount(), job.id());
                for (long line : lines) {
                    continue;
                }
                queue.lock(job);
            } catch (Skipped e) {
                return;
            }
        }
    }

    static class SkipsBadNumbers extends Worker {
        @Transactional public void run(Job job, List<String> lines) {
            queue.lock(job);
            for (String line : lines) {
                try {
                    jdbc.update(Queue.BILL, Integer.parseInt(line), job.id());
                } catch (NumberFormatException e) {
                    continue;
                }
            }
        }
    }

    static class WrongSkipsFailedStatements extends Worker {
        @Transactional public void run(Job job, List<String> lines) {
            queue.lock(job);
            for (String line : lines) {
                try {
                    // expect: UnfencedWrite
                    jdbc.update(Queue.BILL, Integer.parseInt(line), job.id());
                } catch (NumberFormatException | DataAccessException e) {
                    continue;
                }
            }
        }
    }

    static class WrongBadNumberSkipsCheck extends Worker {
        @Transactional public void run(Job job, String line) {
            try {
                // expect: UnfencedWrite
                jdbc.update(Queue.BILL, job.amount(), job.id());
                Integer.parseInt(line);
                queue.lock(job);
            } catch (NumberFormatException e) {
                return;
            }
        }
    }

    static class WrongCursorDoesNotThrow extends Worker {
        @Transactional public void run(Job job) {
            jdbc.queryForRowSet(Queue.LOCK, job.id(), job.epoch()).first();
            // expect: UnfencedWrite
            jdbc.update(Queue.BILL, job.amount(), job.id());
        }
    }

    static class ObservedCheck extends Worker {
        Observation observation;

        @Transactional public void run(Job job) {
            observation.observe(() -> queue.lock(job));
            observation.observe(() -> {
                jdbc.update(Queue.BILL, job.amount(), job.id());
            });
        }
    }

    static class WrongObservedCheckOnlyLeavesCallback extends Worker {
        Observation observation;

        @Transactional public void run(Job job) {
            observation.observe(() -> {
                if (!queue.holds(job)) {
                    return;
                }
            });
            // expect: UnfencedWrite
            jdbc.update(Queue.BILL, job.amount(), job.id());
        }
    }

    static class WrongObservationOnlyWraps extends Worker {
        Observation observation;

        @Transactional public void run(Job job) {
            observation.wrap(() -> queue.lock(job));
            // expect: UnfencedWrite
            jdbc.update(Queue.BILL, job.amount(), job.id());
        }
    }
}
