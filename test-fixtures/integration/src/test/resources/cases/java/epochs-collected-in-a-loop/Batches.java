import dev.fencing.annotations.FencedWrite;
import dev.fencing.annotations.FencingEpoch;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jdbi.v3.core.Handle;

class Batches {

    record Task(long number, @FencingEpoch long epoch) {}

    private static final String CLEAR = "UPDATE inventory i SET quantity = 0, writer_epoch = d.epoch"
            + " FROM unnest(:skus, :epochs) AS d (sku, epoch) WHERE i.sku = d.sku AND i.writer_epoch < d.epoch";

    private Handle handle;
    private long[] last;

    @FencedWrite("inventory")
    int array(List<Task> tasks, String[] skus) {
        long[] epochs = new long[tasks.size()];
        for (int i = 0; i < epochs.length; i++) {
            epochs[i] = tasks.get(i).epoch();
        }

        // expect: none
        return handle.createUpdate(CLEAR).bind("skus", skus).bind("epochs", epochs).execute();
    }

    @FencedWrite("inventory")
    int list(List<Task> tasks, String[] skus) {
        List<Long> epochs = new ArrayList<>();
        for (Task task : tasks) {
            epochs.add(task.epoch());
        }

        // expect: none
        return handle.createUpdate(CLEAR).bind("skus", skus).bind("epochs", epochs).execute();
    }

    @FencedWrite("inventory")
    int unassignedElement(List<Task> tasks, @FencingEpoch long epoch) {
        long[] epochs = new long[tasks.size()];
        for (int i = 0; i < epochs.length; i++) {
            if (tasks.get(i).number() > 0) {
                epochs[i] = tasks.get(i).epoch();
            }
        }

        for (long stored : epochs) {
            // expect: UnverifiableEpoch
            return handle.execute("UPDATE inventory SET writer_epoch = ? WHERE writer_epoch < ?", stored, epoch);
        }

        return 0;
    }

    @FencedWrite("inventory")
    int comparedWithAnotherEpoch(List<Task> tasks, String[] skus, @FencingEpoch long epoch) {
        long[] epochs = new long[tasks.size()];
        for (int i = 0; i < epochs.length; i++) {
            if (tasks.get(i).number() > 0) {
                epochs[i] = tasks.get(i).epoch();
            }
        }

        // expect: UnverifiableEpoch
        return handle.createUpdate("UPDATE inventory i SET writer_epoch = d.epoch FROM unnest(:skus, :stored)"
                        + " AS d (sku, epoch) WHERE i.sku = d.sku AND i.writer_epoch < :own")
                .bind("skus", skus)
                .bind("stored", epochs)
                .bind("own", epoch)
                .execute();
    }

    @FencedWrite("inventory")
    int unassignedArgument(@FencingEpoch long epoch) {
        Object[] values = new Object[2];
        values[values.length - 1] = epoch;

        // expect: UnverifiableEpoch
        return handle.execute("UPDATE inventory SET writer_epoch = ? WHERE writer_epoch < ?", values);
    }

    @FencedWrite("inventory")
    int otherNumbers(List<Task> tasks, String[] skus) {
        long[] epochs = new long[tasks.size()];
        for (int i = 0; i < epochs.length; i++) {
            epochs[i] = tasks.get(i).number();
        }

        // expect: EpochNotFromClaim
        return handle.createUpdate(CLEAR).bind("skus", skus).bind("epochs", epochs).execute();
    }

    @FencedWrite("inventory")
    int raised(List<Task> tasks, String[] skus) {
        long[] epochs = new long[tasks.size()];
        for (int i = 0; i < epochs.length; i++) {
            epochs[i] = tasks.get(i).epoch();
        }
        epochs[0]++;

        // expect: UnverifiableEpoch
        return handle.createUpdate(CLEAR).bind("skus", skus).bind("epochs", epochs).execute();
    }

    @FencedWrite("inventory")
    int overDefaults(List<Task> tasks, String[] skus) {
        long[] epochs = new long[tasks.size()];
        Arrays.fill(epochs, 99);
        for (int i = 0; i < epochs.length; i++) {
            if (tasks.get(i).number() > 0) {
                epochs[i] = tasks.get(i).epoch();
            }
        }

        // expect: UnverifiableEpoch
        return handle.createUpdate(CLEAR).bind("skus", skus).bind("epochs", epochs).execute();
    }

    @FencedWrite("inventory")
    int arrayOfTheCaller(List<Task> tasks, String[] skus, long[] epochs) {
        for (int i = 0; i < epochs.length; i++) {
            if (tasks.get(i).number() > 0) {
                epochs[i] = tasks.get(i).epoch();
            }
        }

        // expect: UnverifiableEpoch
        return handle.createUpdate(CLEAR).bind("skus", skus).bind("epochs", epochs).execute();
    }

    @FencedWrite("inventory")
    int changedThroughAnAlias(List<Task> tasks, String[] skus) {
        long[] epochs = new long[tasks.size()];
        long[] same = epochs;
        for (int i = 0; i < epochs.length; i++) {
            epochs[i] = tasks.get(i).epoch();
        }
        same[0] = 99;

        // expect: UnverifiableEpoch
        return handle.createUpdate(CLEAR).bind("skus", skus).bind("epochs", epochs).execute();
    }

    @FencedWrite("inventory")
    int changedByALambda(List<Task> tasks, String[] skus) {
        long[] epochs = new long[tasks.size()];
        for (int i = 0; i < epochs.length; i++) {
            epochs[i] = tasks.get(i).epoch();
        }
        tasks.forEach(task -> epochs[0] = task.number());

        // expect: UnverifiableEpoch
        return handle.createUpdate(CLEAR).bind("skus", skus).bind("epochs", epochs).execute();
    }

    @FencedWrite("inventory")
    int keptInAField(List<Task> tasks, String[] skus) {
        long[] epochs = new long[tasks.size()];
        last = epochs;
        for (int i = 0; i < epochs.length; i++) {
            epochs[i] = tasks.get(i).epoch();
        }
        last[0] = 99;

        // expect: UnverifiableEpoch
        return handle.createUpdate(CLEAR).bind("skus", skus).bind("epochs", epochs).execute();
    }

    @FencedWrite("inventory")
    int mixedList(List<Task> tasks, String[] skus) {
        List<Long> epochs = new ArrayList<>();
        for (Task task : tasks) {
            epochs.add(task.epoch());
            epochs.add(task.number());
        }

        // expect: UnverifiableEpoch
        return handle.createUpdate(CLEAR).bind("skus", skus).bind("epochs", epochs).execute();
    }

    @FencedWrite("inventory")
    int replacedList(List<Task> tasks, String[] skus) {
        List<Long> epochs = new ArrayList<>();
        for (Task task : tasks) {
            epochs.add(task.epoch());
        }
        epochs.replaceAll(epoch -> epoch + 1);

        // expect: UnverifiableEpoch
        return handle.createUpdate(CLEAR).bind("skus", skus).bind("epochs", epochs).execute();
    }
}
