/** A module that a body loads. */
exports.answer = 42;
