package shop

inline fun bank.Accounts.dropIf(id: Long, test: (Long) -> Boolean) {
    if (test(id)) deleteById(id)
}
