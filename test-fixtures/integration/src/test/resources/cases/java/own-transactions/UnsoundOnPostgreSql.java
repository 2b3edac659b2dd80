package shop;

/** MySQL keeps the lock of a statement that is undone. */
class UnsoundOnPostgreSql {

    static class CheckIsUndone extends Worker {
        public void run(Job job) {
            tx.executeWithoutResult(status -> {
                // expect: UnfencedWrite
                jdbc.update(Queue.BILL, job.amount(), job.id());

                Object savepoint = status.createSavepoint();
                boolean held = queue.holds(job);
                status.rollbackToSavepoint(savepoint);
                if (!held) {
                    status.setRollbackOnly();
                }
            });
        }
    }
}
