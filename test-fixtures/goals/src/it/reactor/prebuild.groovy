// Left by a build from before the declaration was removed.
def index = new File(basedir, 'ledger/target/classes/META-INF/fencing/tables')
index.parentFile.mkdirs()
index.text = 'fencing-tables 1\nfenced\t\tretired\twriter_epoch\tSTRICT\t\t\n'
return true
