package shop

interface Port {
    fun store(epoch: Long): Int
}

abstract class Step {
    abstract fun store(epoch: Long): Int

    fun perform(epoch: Long): Int = store(epoch)
}

class Job(private val port: Port, private val step: Step, private val claims: Claims) {
    // expect: none
    fun claimed(): Boolean = port.store(claims.claim()) == 1 && step.perform(claims.claim()) == 1

    // expect: EpochNotFromClaim
    fun clock(): Int = port.store(System.currentTimeMillis())

    // expect: EpochNotFromClaim
    fun clockToTemplate(): Int = step.perform(System.currentTimeMillis())

    // expect: FencedResultIgnored
    fun dropped() {
        step.perform(claims.claim())
    }
}
