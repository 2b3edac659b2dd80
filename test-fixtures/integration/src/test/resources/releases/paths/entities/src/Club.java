class Club {
    Members members;

    public void warn(long id) {
        Member late = members.findById(id).orElseThrow();
        late.setWarned(true);
        store(late);
        /* statements */
    }

    private void store(Member member) { members.save(member); }

    public void expel(long id) { members.deleteById(id); }

    /* methods */
}
