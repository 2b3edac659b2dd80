package shop

/** MySQL keeps the lock of a statement that is undone. */
class UnsoundOnPostgreSql {

    class CheckIsUndone : Worker() {
        fun run(job: Job) {
            tx.executeWithoutResult { status ->
                // expect: UnfencedWrite
                jdbc.update(Queue.BILL, job.amount, job.id)

                val savepoint = status.createSavepoint()
                val held = queue.holds(job)
                status.rollbackToSavepoint(savepoint)
                if (!held) {
                    status.setRollbackOnly()
                }
            }
        }
    }
}
